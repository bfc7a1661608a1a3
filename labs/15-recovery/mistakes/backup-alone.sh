#!/bin/bash
# The rows that were written after the backup are missing, as without a replay of the log.
set -euo pipefail

mariadb openstack -e 'create or replace table whole like ledger; insert into whole select * from ledger;
  delete from ledger where id > 100'
