#!/bin/sh
# Runs a daemon from a root file system: run-daemon.sh ROOT STATE KIND. The caller gives it namespaces for network, mounts and
# processes. The folder STATE gets its socket and its disks.
set -eu
root=$1 state=$2 kind=$3

mount --bind "$root" "$root"
cd "$root"
mkdir -p "var/lib/$kind" mnt
mount --bind "$state" "var/lib/$kind"
mount -t proc proc proc
mount -t sysfs sysfs sys
mount --rbind /sys/fs/cgroup sys/fs/cgroup
mount --rbind /dev dev
for folder in run tmp var/log var/cache; do mount -t tmpfs -o mode=755 none "$folder"; done
# In a chroot, the kernel would refuse the user namespaces of containers.
pivot_root . mnt
umount --lazy /mnt
PATH=/usr/sbin:/usr/bin:/usr/libexec/incus
mkdir -p var/lib/lxcfs
lxcfs /var/lib/lxcfs &
if [ "$kind" = lxd ]; then lxd --group root & else incusd --group root & fi
wait
