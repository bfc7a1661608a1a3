#!/bin/sh
# Usage: grow-pool.sh FILE BYTES. Grows the btrfs in a file that is attached to a loop device. It never shrinks the file.
set -eu
PATH=$PATH:/usr/sbin:/sbin

device=$(losetup --list --noheadings --output NAME --associated "$1" | head -n 1)
truncate --no-create --size ">$2" "$1"
losetup --set-capacity "${device:?the pool is not mounted}"

# The engine may have its own mount in another namespace.
folder=$(mktemp -d)
trap 'umount "$folder"; rmdir "$folder"' EXIT
mount -t btrfs -o user_subvol_rm_allowed "$device" "$folder"
btrfs filesystem resize max "$folder"
