#!/bin/bash
# The servers demand TLS. The command line client uses it by itself, but the driver of OpenStack's services does not.
set -euo pipefail

mariadb -e 'set global require_secure_transport = ON'
