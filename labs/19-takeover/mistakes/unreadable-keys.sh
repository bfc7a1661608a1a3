#!/bin/bash
# The keys were copied as root.
# zh-CN: 密钥是以 root 身份复制的。
set -euo pipefail

chown root:root /etc/keystone/fernet-keys/*
