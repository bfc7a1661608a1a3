#!/bin/bash
# With a slash after the source, the keys arrive one directory too high.
set -euo pipefail

sed -i -e 's,/fernet-keys ,/fernet-keys/ ,' -e 's/ --delete-after//' /usr/local/sbin/rotate-keys
/usr/local/sbin/rotate-keys
