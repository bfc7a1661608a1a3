#!/bin/bash
# The endpoint names controller1, as in an installation guide for a single controller.
set -euo pipefail

mariadb -e 'update keystone.endpoint set url = "http://controller1:8776/v3" where url like "%:8776%"'
