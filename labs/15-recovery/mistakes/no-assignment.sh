#!/bin/bash
# Only the row of the project was copied back.
set -euo pipefail

mariadb keystone -e "create or replace table openstack.kept like assignment; insert into openstack.kept select * from assignment;
  delete from assignment where target_id = (select id from project where name = 'accounting')"
