#!/bin/bash
# A wrong line in /etc/hosts was not removed, and the right line was added below it.
# zh-CN: /etc/hosts 中写错的一行没有删除，只是在下面加了一行正确的。
set -euo pipefail

sed -i -E '/[[:space:]]api$/d' /etc/hosts
printf '{{labHost}} api\n{{vip}} api\n' >> /etc/hosts
