#!/bin/bash
# A problem with permissions was "solved" with chmod.
set -euo pipefail

chmod -R a+rX /etc/keystone/fernet-keys
