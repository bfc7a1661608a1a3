#!/bin/bash
# One member has a tiny quota, and a write exceeds it. The quota is corrected, but the alarm stays.
set -euo pipefail

echo ETCD_QUOTA_BACKEND_BYTES=1024 >> /etc/default/etcd
systemctl restart etcd
timeout 30 bash -c 'until etcdctl alarm list | grep -q NOSPACE; do etcdctl put filler text; sleep 1; done'
sed -i /QUOTA/d /etc/default/etcd
systemctl restart etcd

# What an experiment leaves when no worker gets a lock. No check may count it as the learner's volume.
mariadb cinder -e 'insert into volumes (id, display_name, status, deleted, volume_type_id, updated_at)
  select uuid(), "quorate-left", "deleting", 0, id, utc_timestamp() - interval 10 minute from volume_types limit 1'
