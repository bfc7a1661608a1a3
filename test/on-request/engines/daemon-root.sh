#!/bin/sh
# Builds a root file system with one of Debian's daemons: daemon-root.sh FOLDER RELEASE PACKAGES SUITE SOURCE...
# The packages come from SUITE, such as trixie-backports. Needs root.
set -eu
folder=$1
release=$2
export PACKAGES="$3" SUITE="$4"
shift 4

rm -rf "$folder.new"
mkdir -p "$(dirname "$folder")"
# shellcheck disable=SC2016 # the hook has variables of its own
mmdebstrap --mode=unshare --variant=apt --include=dnsmasq-base,nftables,btrfs-progs,iproute2,procps,mount,passwd \
  --customize-hook='APT_CONFIG=$MMDEBSTRAP_APT_CONFIG apt-get install --yes -o DPkg::Chroot-Directory="$1" \
    --target-release "$SUITE" $PACKAGES' \
  "$release" "$folder.new" "$@"
mv "$folder.new" "$folder"
