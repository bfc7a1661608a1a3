#!/bin/bash
# MariaDB keeps serving the old certificate.
set -euo pipefail

sed -i '/flush local ssl/d' /usr/local/sbin/renew-certificates
