#!/bin/bash
# One scheduler asks a wrong port for the database, and keeps trying.
# zh-CN: 一个调度器连接数据库时用错了端口，并且一直重试。
set -euo pipefail

echo 'export OS_DATABASE__CONNECTION=mysql+pymysql://cinder@{{vip}}:3307/cinder' >> /etc/default/cinder-scheduler
systemctl restart cinder-scheduler
# Its last report counts for a minute.
mariadb -e "update cinder.services set updated_at = updated_at - interval 1 minute where host = '$HOSTNAME'"
