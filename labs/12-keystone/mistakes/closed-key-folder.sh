#!/bin/bash
# The mode that is right for the keys is also given to their directory.
set -euo pipefail

chmod -R 600 /etc/keystone/credential-keys
