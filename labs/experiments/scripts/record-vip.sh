#!/bin/bash
# Records twice a second, and at each change, whether this controller has the VIP. It goes on after a boot.
mkdir -p /var/lib/quorate
cat > /var/lib/quorate/record-vip <<'SH'
ip -oneline monitor address | {
  # The line without an address ends what was recorded before a power loss.
  echo "$EPOCHREALTIME 0"
  line=start
  while :; do
    # A time-out can cut a line in two, so a line only tells that something has changed.
    [ -z "$line" ] || has=$(ip -oneline address show to {{vip}} | grep -cm 1 .)
    echo "$EPOCHREALTIME $has"
    read -r -t 0.5 line || (($? > 128)) || exit
  done
} >> /var/lib/quorate/vip.log
SH
unit=/etc/systemd/system/quorate-vip.service
printf '[Service]\nExecStart=bash /var/lib/quorate/record-vip\n' > $unit
ln -sf $unit /etc/systemd/system/multi-user.target.wants/
: > /var/lib/quorate/vip.log
sync $unit /var/lib/quorate/record-vip /etc/systemd/system/multi-user.target.wants
systemctl start quorate-vip || exit 3
