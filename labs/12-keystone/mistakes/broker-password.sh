#!/bin/bash
# The URL has the password of the database.
set -euo pipefail

sed -i '/^transport_url/s/{{messagePassword}}/{{dbPassword}}/g' /etc/keystone/keystone.conf.d/shared.conf
