#!/bin/bash
# Galera on all three, with a health check and a proxy that sends all clients to one node.
set -euo pipefail

apt-get update -qq
apt-get install -y -qq mariadb-server galera-4 rsync haproxy
own=$(hostname -i)
cat > /etc/mysql/mariadb.conf.d/99-site.cnf <<CONF
[mysqld]
bind-address = $own
binlog_format = ROW
innodb_autoinc_lock_mode = 2
wsrep_on = ON
wsrep_provider = /usr/lib/galera/libgalera_smm.so
wsrep_provider_options = "gcache.size=32M"
wsrep_cluster_name = {{customer}}
wsrep_cluster_address = gcomm://{{controller1Cluster}},{{controller2Cluster}},{{controller3Cluster}}
wsrep_node_address = {{prefix}}.1.${own##*.}
CONF

install -m 755 /dev/stdin /usr/local/sbin/is-synced <<'SH'
#!/bin/bash
timeout 3 mariadb --skip-ssl -NBe "show status like 'wsrep_local_state_comment'" | grep -q Synced
SH
install -m 755 /dev/stdin /usr/local/sbin/database-health <<'SH'
#!/bin/bash
while read -r -t 1 line && [ -n "${line%$'\r'}" ]; do :; done
status='503 Service Unavailable'
/usr/local/sbin/is-synced 2>/dev/null && status='200 OK'
printf 'HTTP/1.0 %s\r\nContent-Length: 0\r\n\r\n' "$status"
SH
cat > /etc/systemd/system/database-health.service <<'UNIT'
[Service]
User=mysql
ExecStart=socat TCP-LISTEN:9200,reuseaddr,fork,max-children=32 EXEC:/usr/local/sbin/database-health,nofork
Restart=always

[Install]
WantedBy=multi-user.target
UNIT
systemctl daemon-reload
systemctl enable --quiet --now database-health

is_member() { curl -sf -m 5 "http://controller$1:9200/"; }
number=${HOSTNAME#controller}
if ! is-synced; then
  systemctl stop mariadb
  if [ "$number" = 1 ]; then
    is_member 2 || is_member 3 || galera_new_cluster
  else
    timeout 300 bash -c "until curl -sf -m 5 http://controller$((number - 1)):9200/; do sleep 1; done"
  fi
  systemctl start mariadb
fi
timeout 300 bash -c 'until is-synced && curl -sf -m 5 http://controller3:9200/; do sleep 1; done'
[ "$number" != 1 ] || mariadb -e "create database if not exists {{customer}};
  grant all on {{customer}}.* to {{customer}}@'%' identified by '{{customerPassword}}'"

echo 'net.ipv4.ip_nonlocal_bind = 1' > /etc/sysctl.d/60-site.conf
sysctl --quiet --load /etc/sysctl.d/60-site.conf
cat > /etc/haproxy/haproxy.cfg <<'CONF'
global
    log /dev/log local0 notice
    stats socket /run/haproxy/admin.sock mode 660 level admin
    user haproxy
    group haproxy
    maxconn 2000
    hard-stop-after 30s

defaults
    log global
    timeout connect 2s
    timeout check 4s
    timeout client 90m
    timeout server 90m

listen database
    bind {{vip}}:{{customerDbPort}}
    # Without a filter, HAProxy 3.0 can leave a client waiting for ever after its server has stopped.
    filter trace quiet
    option httpchk GET /
    default-server port 9200 inter 3s fastinter 1s rise 2 fall 2 on-marked-down shutdown-sessions
    server controller1 {{controller1}}:3306 check on-marked-up shutdown-backup-sessions
    server controller2 {{controller2}}:3306 check backup
    server controller3 {{controller3}}:3306 check backup
CONF
systemctl reload-or-restart haproxy
