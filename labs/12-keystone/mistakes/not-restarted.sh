#!/bin/bash
# An option was added, and Keystone was not restarted.
set -euo pipefail

printf '[token]\nexpiration = 7200\n' > /etc/keystone/keystone.conf.d/token.conf
