#!/bin/bash
# Succeeds when this controller does its part again.
for url in "$HOSTNAME:9200/" "$HOSTNAME:5000/v3" "$HOSTNAME:8776/healthcheck" 127.0.0.1:2379/health; do
  curl -sf -m 5 -o /dev/null "http://$url" || { echo "http://$url does not answer"; exit 1; }
done
for unit in haproxy rabbitmq-server cinder-scheduler cinder-volume; do
  systemctl is-active --quiet $unit || { echo "$unit does not run"; exit 1; }
done
count=$(mariadb -NBe "select count(distinct topic) from cinder.services
  where host like '$HOSTNAME%' and updated_at > utc_timestamp() - interval 15 second")
[ "$count" = 2 ] || { echo 'the scheduler or the worker does not report'; exit 1; }
