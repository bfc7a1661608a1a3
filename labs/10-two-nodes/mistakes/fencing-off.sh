#!/bin/bash
# Fencing was switched off to end the races.
# zh-CN: 为了避免隔离竞争，关闭了隔离。
set -euo pipefail

crm -F configure property stonith-enabled=false
