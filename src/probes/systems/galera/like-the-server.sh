#!/bin/sh
# Prints the beginning of a command line with which a program reads the same option files as the server.
# MariaDB skips a file that everybody may write to, unless /etc is read-only, as systemd mounts it for the server.

printf 'timeout 4'
case $(my_print_defaults --mysqld 2>&1) in
  *World-writable*)
    case $(systemctl show mariadb --property=ProtectSystem --value) in
      full | strict) printf ' systemd-run --quiet --pipe --collect --property=ProtectSystem=full' ;;
    esac
    ;;
esac
