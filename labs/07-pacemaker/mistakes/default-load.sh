#!/bin/bash
# Pacemaker keeps its default limit for the load, which fits only a machine that sees its own load alone.
# zh-CN: Pacemaker 仍使用默认的负载上限，而这只适合只看得到自身负载的机器。
set -euo pipefail

crm_attribute --type crm_config --name load-threshold --delete --quiet
