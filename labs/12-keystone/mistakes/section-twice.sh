#!/bin/bash
# The block for haproxy.cfg was pasted twice, and the reload failed.
# zh-CN: haproxy.cfg 的那段配置粘贴了两次，重新加载因此失败。
set -euo pipefail

section=$(sed -n '/^listen keystone$/,/^$/p' /etc/haproxy/haproxy.cfg)
printf '\n%s\n' "$section" >> /etc/haproxy/haproxy.cfg
