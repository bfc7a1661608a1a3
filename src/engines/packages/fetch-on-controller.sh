#!/bin/sh
# Run as root on a controller that reaches the internet: fetch-on-controller.sh HOSTS SOURCES PACKAGE...
# Prints a tar file of an archive for apt, with those of the packages and their dependencies that this controller lacks.
# It changes nothing of the controller. That has no name server, so the lab host sends the text of a file `hosts` with the
# addresses of the mirror and the proxy. Standard input sets the variables of the proxy, which may have a password.
set -eu
hosts=$1 sources=$2
shift 2
while read -r variable; do export "${variable?}"; done
work=$(mktemp -d /var/tmp/quorate-fetch.XXXXXX)
trap 'rm -rf "$work"' EXIT
cd "$work"
mkdir -p lists/partial archives/partial none

echo "$hosts" >hosts
echo "$sources" >sources.list
cat >apt.conf <<END
Dir::Etc::SourceList "$work/sources.list";
Dir::Etc::SourceParts "$work/none";
Dir::State::Lists "$work/lists";
Dir::Cache "$work";
APT::Sandbox::User "root";
APT::Update::Error-Mode "any";
Acquire::EnableSrvRecords "false";
END
unshare --mount sh -ec 'mount --bind hosts /etc/hosts
  apt-get -c apt.conf -qq update
  apt-get -c apt.conf -qq install --download-only --no-install-recommends "$@"' sh "$@" >&2

cd archives
rm -rf partial lock
for file in *.deb; do
  [ -e "$file" ] || continue
  dpkg-deb --field "$file"
  printf 'Filename: ./%s\nSize: %s\nSHA256: %s\n\n' "$file" "$(stat -c %s "$file")" "$(sha256sum <"$file" | cut -d ' ' -f 1)"
done >Packages
tar --create --owner=0 --group=0 --mode=u=rwX,go=rX .
