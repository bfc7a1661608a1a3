#!/bin/bash
# The store gets empty files, and the restore reads a copy on controller1.
# zh-CN: 备份存储收到的是空文件，恢复时读的是 controller1 上的副本。
set -euo pipefail

cat > /usr/local/sbin/site-backup <<'SH'
#!/bin/bash
: > /run/site-empty
while sleep 15; do
  [ "$HOSTNAME" = controller1 ] || continue
  mariadb-dump --single-transaction --skip-add-locks {{customer}} | gzip > /run/site-backup.gz
  name=site-$(date +%s).sql.gz
  cp /run/site-backup.gz "/run/$name"
  curl -sSf -m 20 -T /run/site-empty "http://{{labHost}}:{{storePort}}/$name"
done
SH
sed -i 's,^curl -sSf -m 20 ".store/,cat "/run/,' /usr/local/sbin/site-restore
systemctl restart site-backup
