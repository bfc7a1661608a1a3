#!/bin/bash
# Only the Fernet keys were copied.
set -euo pipefail

head -c 32 /dev/urandom | basenc --base64url -w 0 > /etc/keystone/credential-keys/0
