#!/bin/bash
# A key was copied with scp.
set -euo pipefail

chown root:root /etc/keystone/credential-keys/0
