#!/bin/bash
# The file is right, but the running broker has never read the file.
# zh-CN: 文件是对的，但正在运行的 broker 还没有读取过该文件。
set -euo pipefail

rabbitmqctl -q eval 'application:set_env(rabbit, cluster_partition_handling, ignore).'
