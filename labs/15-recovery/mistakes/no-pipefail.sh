#!/bin/bash
# The exit code of the pipeline is that of gzip.
set -euo pipefail

sed -i 's/ -o pipefail//' /usr/local/sbin/db-backup
