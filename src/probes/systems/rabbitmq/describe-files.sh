#!/bin/sh
# Prints the node names that have a database, the first file there that the broker does not own, and the settings for name,
# address and partitions.

for folder in /var/lib/rabbitmq/mnesia/*@*/; do
  folder=${folder%/}
  case $folder in
    *'*'* | *-plugins-expand) ;;
    *) echo "database ${folder##*/}" ;;
  esac
done
find /var/lib/rabbitmq/mnesia -maxdepth 2 ! -user rabbitmq -printf 'foreign %p\n' 2>/dev/null | head -n 1

file=/etc/rabbitmq/rabbitmq-env.conf
[ ! -f $file ] || sed -nE '2000q; s/^\s*(export +)?((RABBITMQ_)?(NODENAME|NODE_IP_ADDRESS)=)/environment \2/p' $file
file=/etc/rabbitmq/rabbitmq.conf
[ ! -f $file ] || sed -nE '2000q; s/^\s*(cluster_partition_handling)/setting \1/p' $file
