#!/bin/bash
# A controller that was removed long ago is still expected to vote.
# zh-CN: 一个早已移除的控制节点仍被计入预期票数。
set -euo pipefail

sed -i 's/^nodelist {/&\n    node {\n        name: controller4\n        nodeid: 4\n        ring0_addr: {{prefix}}.0.14\n        ring1_addr: {{prefix}}.1.14\n    }/' /etc/corosync/corosync.conf
corosync-cfgtool -R > /dev/null
