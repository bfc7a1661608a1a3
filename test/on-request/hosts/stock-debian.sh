#!/bin/sh
# Builds the disk of a Debian as a student has it: stock-debian.sh SUITE ARCHITECTURE FOLDER SOURCE...
# It has Node and npm, as README asks, and no engine. A folder on the disk stands for Debian's mirror, because the machine
# gets no network. Needs root.
set -eu
suite=$1
architecture=$2
folder=$3
shift 3

installed=systemd-sysv,udev,dbus,libpam-systemd,apparmor,linux-image-cloud-$architecture,sudo,openssh-server,e2fsprogs,nodejs,npm
export OFFERED='lxd dnsmasq-base btrfs-progs lxcfs mmdebstrap squashfs-tools uidmap'
# Both engines where the release has both, so that Quorate has to choose.
[ "$suite" = bookworm ] || OFFERED="$OFFERED incus-base"

rm -rf "$folder/root"
# shellcheck disable=SC2016 # the hook has variables of its own
mmdebstrap --mode=unshare --variant=important --architectures="$architecture" --include="$installed" \
  --dpkgopt='path-exclude=/usr/share/doc/*' --dpkgopt='path-exclude=/usr/share/locale/*' \
  --customize-hook='rm -f "$1"/var/cache/apt/archives/*.deb
    APT_CONFIG=$MMDEBSTRAP_APT_CONFIG apt-get install --yes --download-only $OFFERED
    mkdir -p "$1/srv/mirror"; mv "$1"/var/cache/apt/archives/*.deb "$1/srv/mirror"' \
  "$suite" "$folder/root" "$@"

cd "$folder/root"
(cd srv/mirror && apt-ftparchive packages . >Packages)
rm -f etc/apt/sources.list.d/*
echo 'deb [trusted=yes] file:/srv/mirror ./' >etc/apt/sources.list
chroot . apt-get -qq update

chroot . useradd --shell /bin/bash --groups sudo student
echo student:student | chroot . chpasswd
# sudo forgets the password at once, so that a test sees each call.
echo 'Defaults timestamp_timeout=0' >etc/sudoers.d/always-ask

echo laptop >etc/hostname
echo '127.0.0.1 localhost laptop' >etc/hosts
: >etc/resolv.conf
printf '%s\n' 'LABEL=root / ext4 defaults 0 1' 'LABEL=home /home ext4 defaults,x-systemd.device-timeout=0 0 2' >etc/fstab
printf '%s\n' '[Match]' 'Name=en*' '[Network]' 'Address=10.0.2.15/24' >etc/systemd/network/card.network
chroot . systemctl enable systemd-networkd

# The machine boots from the copies below, and a new initrd would take an emulated processor six minutes.
echo update_initramfs=no >etc/initramfs-tools/update-initramfs.conf
cp boot/vmlinuz-* ../vmlinuz
cp boot/initrd.img-* ../initrd
cd ..
mke2fs -q -t ext4 -L root -d root root.new 40G
rm -r root
mv root.new root.raw
