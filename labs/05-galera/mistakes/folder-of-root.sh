#!/bin/bash
# The data folder has a folder that only root may read. The server ignores it, but a full copy (SST) fails on it.
# zh-CN: 数据目录里有一个只有 root 能读的子目录。服务器会忽略它，但 SST（全量同步）会因它而失败。
set -euo pipefail

install -d -m 700 /var/lib/mysql/saved
cp /var/lib/mysql/grastate.dat /var/lib/mysql/saved/
