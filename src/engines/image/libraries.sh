#!/bin/sh
# Hook of mmdebstrap, run with the new root before collect.sh: installs the libraries that the labs' packages need. Nobody
# learns from a library, and what is there already is not waited for, on three controllers, with every service.
set -eu
root=$1
# shellcheck disable=SC2086 # a list of words
libraries=$(APT_CONFIG=$MMDEBSTRAP_APT_CONFIG apt-get install --simulate $QUORATE_PACKAGES |
  sed -nE 's/^Inst ((lib|python3-|ruby-)[^ ]*) .*/\1/p' | grep -vxF "$(printf '%s\n' $QUORATE_PACKAGES)")
# shellcheck disable=SC2086
APT_CONFIG=$MMDEBSTRAP_APT_CONFIG apt-get install --yes -o DPkg::Chroot-Directory="$root" $libraries
