#!/bin/bash
# An option was pasted with blanks before it.
set -euo pipefail

printf '[token]\n  expiration = 3600\n' > /etc/keystone/keystone.conf.d/token.conf
