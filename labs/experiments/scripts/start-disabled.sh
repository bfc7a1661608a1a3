#!/bin/bash
# Starts the services that note-disabled.sh has noted. Otherwise one forgotten `enable` would fail the experiments of other labs.
[ -e /var/tmp/quorate-disabled ] || exit 0
[[ $(systemctl is-system-running) =~ starting|running|degraded ]] || exit 3
xargs -r systemctl start --no-block < /var/tmp/quorate-disabled
rm /var/tmp/quorate-disabled
