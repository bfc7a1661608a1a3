#!/bin/bash
# The name of the file ends in .cnf.
set -euo pipefail

mv /etc/keystone/keystone.conf.d/shared.conf /etc/keystone/keystone.conf.d/shared.cnf
