#!/bin/bash
# The southbound database was stopped, and not started again.
set -euo pipefail

systemctl stop ovn-ovsdb-server-sb
