#!/bin/bash
# The resource was once moved by hand, and the constraint of that move is still there. Pacemaker refuses a move to the node on which
# a resource runs.
# zh-CN: 资源曾被手动迁移过，迁移留下的约束还在。
set -euo pipefail

# A move to where it runs already is refused.
case "$(crm_resource --locate --resource vip)" in
  *controller2*) target=controller3 ;;
  *) target=controller2 ;;
esac
crm_resource --resource vip --move --node "$target" > /dev/null
