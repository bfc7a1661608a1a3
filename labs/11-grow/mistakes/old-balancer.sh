#!/bin/bash
# This HAProxy got its file before the new databases were added to it.
set -euo pipefail

sed -i '/server controller[23]/d' /etc/haproxy/haproxy.cfg
systemctl reload haproxy
