#!/bin/sh
# Builds a root file system with VirtualBox, libvirt and Vagrant from Debian unstable: root.sh FOLDER APT-SETTINGS SOURCE. Needs root.
set -eu
folder=$1

rm -rf "$folder.new"
mkdir -p "$(dirname "$folder")"
# Debian's Vagrant declares a conflict with this VirtualBox, whose version it does not know. So Vagrant is only unpacked.
# shellcheck disable=SC2016 # the hook has variables of its own
mmdebstrap --mode=unshare --variant=apt --aptopt="$2" \
  --include=virtualbox,virtualbox-source,virtualbox-qt,xvfb,vde2,socat,qemu-system-x86,qemu-utils,openssh-client,iproute2,procps \
  --include=libvirt-daemon,libvirt-daemon-driver-qemu,libvirt-daemon-driver-network,libvirt-daemon-driver-storage,libvirt-clients \
  --customize-hook='export APT_CONFIG=$MMDEBSTRAP_APT_CONFIG; cd "$1/tmp" && apt-get download vagrant &&
    apt-get satisfy --yes -o DPkg::Chroot-Directory="$1" "$(dpkg-deb --field vagrant_*.deb Depends)" &&
    dpkg-deb --fsys-tarfile vagrant_*.deb | tar --extract --keep-directory-symlink --directory "$1"' \
  sid "$folder.new" "$3"
mkdir -p "$folder.new/etc/vbox"
echo '* 10.0.0.0/8 192.168.56.0/21' >"$folder.new/etc/vbox/networks.conf"
mv "$folder.new" "$folder"
