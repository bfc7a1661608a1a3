#!/bin/bash
# The unit of the health check names the database as a requirement, so it stops with the database.
set -euo pipefail

sed -i '/^Description=/a After=mariadb.service\nRequires=mariadb.service' /etc/systemd/system/clustercheck.service
systemctl daemon-reload
