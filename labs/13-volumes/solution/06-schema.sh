#!/bin/bash
# The table of the exercise, with its new column. It needs no rows here.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

mariadb <<'SQL'
create database if not exists practice;
create table if not exists practice.history (id int primary key);
alter table practice.history add column if not exists digest char(128) as (sha2(repeat(id, 2000), 512)) stored;
SQL
