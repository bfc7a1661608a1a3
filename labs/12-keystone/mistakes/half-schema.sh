#!/bin/bash
# A db_sync that broke off: tables, but no version.
set -euo pipefail

mariadb -e 'rename table keystone.alembic_version to keystone.lost'
