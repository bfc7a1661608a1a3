#!/bin/bash
# A rolling change of the schema has left out one node.
set -euo pipefail

mariadb -e 'set wsrep_OSU_method = RSU; alter table practice.history drop column if exists digest'
