#!/bin/bash
# The first option of a section has blanks before it.
set -euo pipefail

sed -i 's/^connection/  connection/' /etc/cinder/cinder.conf.d/lab.conf
