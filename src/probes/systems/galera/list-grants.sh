#!/bin/sh
# Prints the grants of all accounts. Four digits of a password's hash are enough to see that it has changed.

queries=$(mariadb --skip-ssl -NBr -e "select concat('show grants for ', quote(user), '@', quote(host), ';') from mysql.user where is_role = 'N'") || exit
grants=$(printf '%s\n' "$queries" | mariadb --skip-ssl -NBr) || exit
printf '%s\n' "$grants" | sed -E "s/ (IDENTIFIED BY PASSWORD|USING) '\*(.{4})[^']*'/ [hash \2]/g; s/ USING '[^']*'//g"
