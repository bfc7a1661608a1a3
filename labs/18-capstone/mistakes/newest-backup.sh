#!/bin/bash
# The restore takes the newest backup, whatever time it is given.
set -euo pipefail

sed -i 's/ && [$]2 < time//' /usr/local/sbin/site-restore
