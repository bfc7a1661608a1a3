#!/bin/bash
# The block for haproxy.cfg was pasted twice, and the reload failed.
set -euo pipefail

section=$(sed -n '/^listen keystone$/,/^$/p' /etc/haproxy/haproxy.cfg)
printf '\n%s\n' "$section" >> /etc/haproxy/haproxy.cfg
