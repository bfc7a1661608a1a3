#!/bin/sh
# Keeps a root file system ready for the providers: run.sh ROOT STATE FOLDER... The caller gives the script namespaces for network,
# mounts and processes. STATE becomes the home of root. Each FOLDER appears in the root under its own path.
set -eu
root=$1 state=$2
shift 2

cd "$root"
mount -t proc proc proc
mount -t sysfs sysfs sys
mount --rbind /dev dev
for folder in run tmp etc/libvirt var/lib/libvirt var/log/libvirt; do mount -t tmpfs none "$folder"; done
mount --bind "$state" root
for folder; do
  mkdir -p ".$folder"
  mount --bind "$folder" ".$folder"
done
ip link set lo up
# Without the kernel driver, only the front end with a window can run a machine. The shell stays to reap the ended processes.
exec chroot . sh -c 'Xvfb :9 -noreset -nolisten tcp -displayfd 1 & wait'
