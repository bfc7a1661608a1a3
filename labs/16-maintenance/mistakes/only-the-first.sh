#!/bin/bash
# Without -n, ssh reads the rest of the list, and the loop ends after one controller.
# zh-CN: 没有 -n 时，ssh 会读走列表的其余部分，循环只处理一个控制节点就结束了。
set -euo pipefail

cat > /usr/local/sbin/roll <<'SH'
#!/bin/bash
printf '%s\n' controller3 controller2 controller1 | while read -r node; do
  ssh "$node" "$@"
done
SH
