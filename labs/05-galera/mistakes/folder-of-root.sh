#!/bin/bash
# The data folder has a folder that only root may read. The server ignores it, but a full copy (SST) fails on it.
set -euo pipefail

install -d -m 700 /var/lib/mysql/saved
cp /var/lib/mysql/grastate.dat /var/lib/mysql/saved/
