#!/bin/bash
# The keys are copied, and those that were retired are never deleted.
set -euo pipefail

sed -i 's/ --delete-after//' /usr/local/sbin/rotate-keys
