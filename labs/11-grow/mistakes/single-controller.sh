#!/bin/bash
# The start of the lab. controller1 runs everything as clusters of one, and has data and a client. The others have only packages.
# zh-CN: 这是实验的起点。controller1 以单节点集群的形式运行全部服务，并且有数据和客户端；其他节点只装了软件包。
set -euo pipefail

# Takes apart what has grown, so that the proof can make this mistake on the solved lab, too.
if [ -e /usr/local/bin/orders ]; then
  systemctl kill --signal=KILL pacemaker corosync || true
  pkill -KILL -u mysql,rabbitmq || true
  systemctl stop pacemaker corosync haproxy mariadb rabbitmq-server
  systemctl stop orders 2>/dev/null || true
  systemctl reset-failed
  ip -4 address flush to {{vip}}/32
  rm -rf /var/lib/{mysql,orders,pacemaker/cib,rabbitmq/mnesia}/* /run/systemd/system/*.service.d \
    /etc/corosync/{authkey,corosync.conf} /etc/mysql/mariadb.conf.d/99-openstack.cnf /etc/rabbitmq/rabbitmq.conf
  systemctl daemon-reload
  mariadb-install-db --user=mysql --skip-test-db >/dev/null
fi

# Debian would start each service as a cluster of its own.
printf '#!/bin/sh\nexit 101\n' | install /dev/stdin /usr/sbin/policy-rc.d
apt-get update -qq
agent=$(apt-cache pkgnames fence-agents-redfish)
apt-get install -y -qq mariadb-server mariadb-backup galera-4 rsync rabbitmq-server haproxy corosync pacemaker crmsh \
  resource-agents "${agent:-fence-agents}" python3-pika python3-pymysql
rm /usr/sbin/policy-rc.d
systemctl disable --quiet mariadb mariadb.socket rabbitmq-server haproxy corosync pacemaker

echo 'net.ipv4.ip_nonlocal_bind = 1' > /etc/sysctl.d/60-haproxy.conf
sysctl --quiet --load /etc/sysctl.d/60-haproxy.conf

id clustercheck &>/dev/null || useradd --system clustercheck
echo 'AVAILABLE_WHEN_DONOR=0' > /etc/default/clustercheck
install /dev/stdin /usr/local/bin/clustercheck <<'CHECK'
#!/bin/bash
# One HTTP answer: 200 if this node of Galera may serve clients, and otherwise 503.
. /etc/default/clustercheck
while IFS= read -r -t 1 line && [ -n "${line%$'\r'}" ]; do :; done

state=$(timeout 4 mariadb --skip-ssl -NBe "show status like 'wsrep_local_state_comment'" 2>/dev/null | cut -f 2)
code='503 Service Unavailable'
case $state in
  Synced) code='200 OK' ;;
  # A donor is Joined for a moment before it is Synced again.
  Donor/Desynced | Joined) [ "$AVAILABLE_WHEN_DONOR" != 1 ] || code='200 OK' ;;
esac
printf 'HTTP/1.0 %s\r\n\r\n%s\n' "$code" "${state:-no answer}"
CHECK
cat > /etc/systemd/system/clustercheck.service <<'UNIT'
[Unit]
Description=Health check of Galera

[Service]
User=clustercheck
ExecStart=/usr/bin/socat TCP-LISTEN:9200,bind=%H,freebind,reuseaddr,fork EXEC:/usr/local/bin/clustercheck,nofork
Restart=always

[Install]
WantedBy=multi-user.target
UNIT

install /dev/stdin /usr/local/bin/orders <<'PY'
#!/usr/bin/python3
"""The client of this cloud, on controller1.

orders report   shows the outage, and the acknowledged writes that are gone
orders close    ends the change: later outages do not count
orders work     writes a row and sends a message, twice a second (orders.service)
"""
import itertools
import os
import re
import signal
import subprocess
import sys
import threading
import time

import pika
import pymysql

LOG, CLOSED = '/var/lib/orders/log', '/var/lib/orders/closed'
OLD_ROWS = 100000
PAUSE = 0.5
timeout = 5
brokers = itertools.cycle(['controller1', 'controller2', 'controller3'])


def open_database():
    return pymysql.connect(
        host='{{vip}}', user='openstack', password='{{dbPassword}}', database='openstack', autocommit=True,
        connect_timeout=timeout, read_timeout=timeout, write_timeout=timeout).cursor()


def open_broker():
    url = f'amqp://openstack:{{messagePassword}}@{next(brokers)}/%2F?heartbeat={timeout}&stack_timeout={timeout}'
    channel = pika.BlockingConnection(pika.URLParameters(url)).channel()
    channel.confirm_delivery()
    return channel


def write_row(cursor, key):
    cursor.execute('insert into orders (id) values (%s)', [key])


def send_message(channel, key):
    channel.basic_publish('', 'orders', str(key), pika.BasicProperties(delivery_mode=2), mandatory=True)


def repeat(system, connect, write):
    link, was_served = None, False
    while True:
        key, began = time.time_ns() // 1000000, time.monotonic()
        try:
            link = link or connect()
            write(link, key)
            line, was_served = f'{system} acknowledged {key}', True
        except Exception as error:
            link = None
            # The time of a boot does not count, and neither does the time for which a snapshot freezes this process.
            counts = was_served and not os.path.exists(CLOSED)
            seconds = min(time.monotonic() - began, timeout) + PAUSE if counts else 0
            line = f'{system} failed {seconds:.1f} s: {error!r:.100}'
        with open(LOG, 'a') as log:
            log.write(f'{time.strftime("%T")} {line}\n')
        time.sleep(PAUSE)


def work():
    threading.Thread(target=repeat, args=('broker', open_broker, send_message), daemon=True).start()
    repeat('database', open_database, write_row)


def lost_rows(keys):
    cursor = open_database()
    cursor.execute('set wsrep_sync_wait = 1')
    cursor.execute('select count(*) from orders where id <= %s', [OLD_ROWS])
    old = cursor.fetchone()[0]
    cursor.execute('select id from orders where id > %s', [OLD_ROWS])
    return OLD_ROWS - old + len(set(keys) - {str(key) for key, in cursor})


def lost_messages(keys):
    for attempts_left in (2, 1, 0):
        try:
            channel = open_broker()
            break
        except pika.exceptions.AMQPConnectionError:
            if not attempts_left:
                raise
    # Nobody consumes this queue.
    waiting = channel.queue_declare('orders', passive=True).method.message_count
    channel.connection.close()
    return max(0, len(keys) - waiting)


def report():
    with open(LOG) as file:
        log = file.read()
    for system, count_lost in (('database', lost_rows), ('broker', lost_messages)):
        keys = re.findall(rf'{system} acknowledged (\d+)\n', log)
        outage = sum(map(float, re.findall(rf'{system} failed ([\d.]+) s', log)))
        try:
            lost = f'{count_lost(keys)} lost'
        except Exception as error:
            lost = f'cannot be asked: {error!r:.100}'
        print(f'{system}: outage {outage:.0f} s, {len(keys)} writes, {lost}')


def close():
    for name, command in (
        ('Galera', """mariadb -NBe "show status like 'wsrep_cluster_size'" | cut -f 2"""),
        ('RabbitMQ', "rabbitmqctl cluster_status --formatter json | jq '.running_nodes | length'"),
        ('Pacemaker', 'crm_node --partition | wc -w'),
    ):
        if subprocess.run(command, shell=True, capture_output=True, text=True).stdout.strip() != '3':
            sys.exit(f'{name} does not have three members yet. Add them, and then close the change.')
    open(CLOSED, 'a').close()
    report()


action = {'work': work, 'report': report, 'close': close}.get(' '.join(sys.argv[1:]))
if action is None or not os.path.isdir(os.path.dirname(LOG)):
    sys.exit(__doc__)
signal.signal(signal.SIGINT, signal.SIG_DFL)
action()
PY

systemctl daemon-reload
systemctl enable --quiet --now clustercheck

[ "$(hostname)" = controller1 ] || exit 0

cat > /etc/corosync/corosync.conf <<'CONF'
totem {
    version: 2
    cluster_name: {{pacemakerName}}
    transport: knet
    crypto_cipher: aes256
    crypto_hash: sha256
    token: 5000
}

quorum {
    provider: corosync_votequorum
}

logging {
    to_syslog: yes
}

nodelist {
    node {
        name: controller1
        nodeid: 1
        ring0_addr: {{controller1}}
        ring1_addr: {{controller1Cluster}}
    }
}
CONF
corosync-keygen >/dev/null

cat > /etc/mysql/mariadb.conf.d/99-openstack.cnf <<'CONF'
[mysqld]
bind-address = {{controller1}}
binlog_format = ROW
innodb_autoinc_lock_mode = 2
innodb_log_file_size = 32M

[galera]
wsrep_on = ON
wsrep_provider = /usr/lib/galera/libgalera_smm.so
wsrep_provider_options = "gcache.size=32M"
wsrep_cluster_name = {{galeraName}}
wsrep_cluster_address = gcomm://
wsrep_node_address = {{controller1Cluster}}
wsrep_sst_method = rsync
wsrep_sst_auth = mysql:
CONF

cat > /etc/rabbitmq/rabbitmq.conf <<'CONF'
cluster_partition_handling = pause_minority
net_ticktime = 20
CONF

cat > /etc/haproxy/haproxy.cfg <<'CONF'
global
    log /dev/log local0
    stats socket /run/haproxy/admin.sock mode 660 level admin
    user haproxy
    group haproxy
    maxconn 1000

defaults
    log global
    timeout connect 4s
    timeout check 5s
    timeout client 90m
    timeout server 90m

listen galera
    bind {{vip}}:3306
    mode tcp
    option httpchk GET /
    default-server port 9200 inter 2s rise 2 fall 2 on-marked-down shutdown-sessions
    server controller1 {{controller1}}:3306 check on-marked-up shutdown-backup-sessions
CONF

systemctl enable --quiet --now corosync pacemaker mariadb rabbitmq-server

mariadb <<'SQL'
create user clustercheck@localhost identified via unix_socket;
create user openstack@'%' identified by '{{dbPassword}}';
create database openstack;
grant all on openstack.* to openstack@'%';
use openstack;
create table orders (id bigint primary key, details varchar(256) not null default '');
insert into orders select seq, repeat(md5(seq), 8) from seq_1_to_100000;
SQL

rabbitmqctl -q add_user openstack '{{messagePassword}}'
rabbitmqctl -q set_permissions openstack '.*' '.*' '.*'
python3 - <<'PY'
import pika

connection = pika.BlockingConnection(pika.URLParameters('amqp://openstack:{{messagePassword}}@controller1/%2F'))
connection.channel().queue_declare('orders', durable=True, arguments={'x-queue-type': 'quorum'})
connection.close()
PY

timeout 120 bash -c 'until crm_mon -1 2>/dev/null | grep -q "Online: .* controller1"; do sleep 1; done'
# Pacemaker sees the load of the whole lab host, and would otherwise wait for it to go down.
crm -F configure load update - <<'CRM'
property stonith-enabled=false load-threshold=1000% node-action-limit=8 dc-deadtime=5s
rsc_defaults resource-stickiness=100
primitive vip ocf:heartbeat:IPaddr2 params ip={{vip}} cidr_netmask=24 op monitor interval=10s timeout=60s
primitive haproxy systemd:haproxy \
  op start timeout=100s interval=0s op stop timeout=100s interval=0s op monitor interval=10s timeout=100s
clone haproxy-clone haproxy
colocation vip-with-haproxy inf: vip haproxy-clone
CRM

cat > /etc/systemd/system/orders.service <<'UNIT'
[Unit]
Description=The client of this cloud
# At a shutdown it stops first, so that it counts no outage.
After=pacemaker.service mariadb.service rabbitmq-server.service clustercheck.service

[Service]
ExecStart=/usr/local/bin/orders work
StateDirectory=orders
Restart=always

[Install]
WantedBy=multi-user.target
UNIT
systemctl daemon-reload
systemctl enable --quiet --now orders
timeout 120 bash -c 'until grep -qs "database acknowledged" /var/lib/orders/log; do sleep 1; done'
