#!/bin/bash
# The broker has another password than the files.
# zh-CN: broker 里的密码与配置文件里的不同。
set -euo pipefail

rabbitmqctl -q change_password keystone2 another
