#!/bin/bash
# Pacemaker does not know that a database is down.
set -euo pipefail

sed -i /test-controller/d /usr/local/sbin/roll
