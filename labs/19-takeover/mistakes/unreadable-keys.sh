#!/bin/bash
# The keys were copied as root.
set -euo pipefail

chown root:root /etc/keystone/fernet-keys/*
