#!/bin/bash
# The project has its old name, but a new id.
set -euo pipefail

mariadb keystone -e "update project set id = reverse(id) where name = 'accounting'"
