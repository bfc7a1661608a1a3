#!/bin/bash
# The default engine applies to new tables only, and a dump brings its own engines.
tables=$(timeout 3 mariadb --skip-ssl -NBe "select concat(table_schema, '.', table_name, ' (', engine, ')') from information_schema.tables
  where table_schema not in ('mysql', 'sys', 'information_schema', 'performance_schema') and engine != 'InnoDB' limit 3" 2>/dev/null)
[ -z "$tables" ] || { echo "the rows of these tables stay on one node: ${tables//$'\n'/, }"; exit 1; }
