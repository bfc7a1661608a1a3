#!/bin/bash
# The default engine applies to new tables only, and a dump brings its own engines.
systemctl is-active --quiet mariadb || { echo 'MariaDB does not run'; exit 2; }
tables=$(mariadb --skip-ssl -NBe "select concat(table_schema, '.', table_name, ' (', engine, ')') from information_schema.tables
  where table_schema not in ('mysql', 'sys', 'information_schema', 'performance_schema') and engine != 'InnoDB' limit 3" 2>/dev/null) || exit 124
[ -z "$tables" ] || { echo "the rows of these tables stay on one node: ${tables//$'\n'/, }"; exit 1; }
