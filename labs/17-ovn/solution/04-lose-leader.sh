#!/bin/bash
# Nothing is left to configure. From here, all servers run again.
set -euo pipefail

systemctl kill --signal=CONT ovn-ovsdb-server-nb ovn-ovsdb-server-sb 2>/dev/null || true
systemctl start ovn-central ovn-ovsdb-server-nb ovn-ovsdb-server-sb ovn-northd
