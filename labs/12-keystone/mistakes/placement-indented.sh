#!/bin/bash
# The first option of a section has blanks before it.
set -euo pipefail

sed -i 's/^connection/  connection/' /etc/placement/placement.conf.d/lab.conf
