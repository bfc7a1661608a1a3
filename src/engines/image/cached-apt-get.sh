#!/bin/sh
# Takes the place of apt-get during a build, and keeps the packages that it downloads in $QUORATE_DOWNLOADS. The new root gets
# only those that apt-get would have fetched, so the image is the same with and without these downloads.
set -eu
apt=$(PATH=$QUORATE_PATH command -v apt-get)
case " $* " in
  *' --simulate '*) exec "$apt" "$@" ;;
  *' install '*) ;;
  *) exec "$apt" "$@" ;;
esac

wanted=$("$apt" "$@" -qq --print-uris -o Acquire::ForceHash=SHA256)
# Lines for sha256sum, with the digests from the signed lists.
wanted=$(echo "$wanted" | sed -nE "s/^'[^']+' ([^ ]+) [0-9]+ SHA256:([0-9a-f]+)$/\2  \1/p")
[ -n "$wanted" ] || exec "$apt" "$@"
archives=
eval "$(apt-config shell archives Dir::Cache::archives/d)"
mkdir -p "$archives" "$QUORATE_DOWNLOADS/partial"

# Of a package that it has already, apt checks only the size.
(cd "$QUORATE_DOWNLOADS" && echo "$wanted" | sha256sum --check 2>/dev/null | sed -n 's/: FAILED$//p' | xargs -r rm --)
# The user of apt's sandbox would own folders that the builder cannot remove.
"$apt" "$@" --download-only -o Dir::Cache::archives="$QUORATE_DOWNLOADS" -o APT::Sandbox::User=root
(cd "$QUORATE_DOWNLOADS" && echo "$wanted" | cut -d ' ' -f 3 | xargs cp --target-directory="$archives" --)
exec "$apt" "$@"
