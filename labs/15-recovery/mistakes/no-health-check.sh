#!/bin/bash
# The database is back, but HAProxy cannot find that out.
set -euo pipefail

systemctl stop clustercheck
