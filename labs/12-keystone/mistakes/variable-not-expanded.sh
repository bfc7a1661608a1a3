#!/bin/bash
# The here-document was quoted, so the variable is still in the file.
set -euo pipefail

# shellcheck disable=SC2016
sed -i -E '/^transport_url/s/openstack:[^@]*@/$login@/g' /etc/keystone/keystone.conf.d/shared.conf
