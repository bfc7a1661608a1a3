#!/bin/bash
# Galera with mariabackup, a health check in Python, and HAProxy with a frontend and a backend.
set -euo pipefail

apt-get update -qq
apt-get install -y -qq mariadb-server mariadb-backup galera-4 haproxy python3-pymysql
own=$(hostname -i)
cluster={{prefix}}.1.${own##*.}
cat > /etc/mysql/mariadb.conf.d/70-site.cnf <<CONF
[mariadbd]
bind-address = $own
skip-name-resolve
binlog_format = ROW
innodb_autoinc_lock_mode = 2
innodb_buffer_pool_size = 64M
wsrep_on = ON
wsrep_provider = /usr/lib/galera/libgalera_smm.so
wsrep_cluster_name = openstack
wsrep_cluster_address = gcomm://{{controller1Cluster}},{{controller2Cluster}},{{controller3Cluster}}
wsrep_node_address = $cluster:4567
wsrep_sst_receive_address = $cluster:4444
wsrep_sst_method = mariabackup
wsrep_sst_auth = mysql:
wsrep_provider_options = "gmcast.listen_addr=tcp://$cluster:4567;ist.recv_addr=$cluster:4568;gcache.size=64M"
CONF

install -m 755 /dev/stdin /usr/local/bin/clustercheck <<'PY'
#!/usr/bin/python3
import http.server

import pymysql


def serves():
    with pymysql.connect(unix_socket='/run/mysqld/mysqld.sock', connect_timeout=2, read_timeout=2) as connection:
        cursor = connection.cursor()
        cursor.execute("show status where variable_name in ('wsrep_local_state', 'wsrep_cluster_status')")
        status = dict(cursor.fetchall())
    return status['wsrep_local_state'] in ('2', '4') and status['wsrep_cluster_status'] == 'Primary'


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        try:
            code = 200 if serves() else 503
        except (pymysql.Error, KeyError):
            code = 503
        self.send_response_only(code)
        self.end_headers()


http.server.ThreadingHTTPServer(('', 4569), Handler).serve_forever()
PY
cat > /etc/systemd/system/clustercheck.service <<'UNIT'
[Service]
ExecStart=/usr/local/bin/clustercheck
Restart=always

[Install]
WantedBy=multi-user.target
UNIT
systemctl daemon-reload
systemctl enable --quiet --now clustercheck

wait_for() { timeout 300 bash -c "until curl -sf -m 5 http://controller$1:4569/; do sleep 1; done"; }
number=${HOSTNAME#controller}
systemctl stop mariadb
if [ "$number" = 1 ]; then galera_new_cluster; else wait_for $((number - 1)); fi
systemctl start mariadb
wait_for 3
[ "$number" != 1 ] || mariadb -e "create database {{customer}};
  grant all on {{customer}}.* to {{customer}}@'%' identified by '{{customerPassword}}'"

echo 'net.ipv4.ip_nonlocal_bind = 1' > /etc/sysctl.d/50-vip.conf
sysctl --quiet --load /etc/sysctl.d/50-vip.conf
cat > /etc/haproxy/haproxy.cfg <<'CONF'
global
    chroot /var/lib/haproxy
    user haproxy
    group haproxy
    log /dev/log local1
    maxconn 4000
    stats socket /run/haproxy/admin.sock mode 660 level admin

defaults
    log global
    option redispatch
    retries 3
    timeout connect 10s
    timeout client 1m
    timeout server 1m
    timeout check 10s

frontend mariadb_front
    option clitcpka
    timeout client 3600s
    bind {{vip}}:{{customerDbPort}}
    default_backend mariadb_back

backend mariadb_back
    filter trace quiet
    option srvtcpka
    timeout server 3600s
    option httpchk GET /
    default-server check port 4569 inter 2s rise 2 fall 5 on-marked-down shutdown-sessions
    server controller1 {{controller1}}:3306 on-marked-up shutdown-backup-sessions
    server controller2 {{controller2}}:3306 backup
    server controller3 {{controller3}}:3306 backup
CONF
systemctl reload-or-restart haproxy
