#!/bin/bash
# auth_url names a controller.
set -euo pipefail

sed -i '/^auth_url/s/{{vip}}/controller1/' /etc/placement/placement.conf.d/lab.conf
