#!/bin/bash
# Keystone on all three with the same keys. HAProxy ends TLS.
set -euo pipefail

# Packages start nothing while this file says 101.
trap 'rm -f /usr/sbin/policy-rc.d' EXIT
install -m 755 /dev/stdin /usr/sbin/policy-rc.d <<<$'#!/bin/sh\nexit 101'
apt-get install -y -qq keystone
cat > /etc/default/keystone <<'CONF'
export PYTHONPYCACHEPREFIX=/var/cache/keystone
DAEMON_ARGS="--http-socket $(hostname -i):5000 --ini $UWSGI_INI_PATH --processes 1 --threads 8"
CONF
install -D -m 640 -g keystone /dev/stdin /etc/keystone/keystone.conf.d/site.conf <<'CONF'
[database]
connection = mysql+pymysql://keystone:{{dbPassword}}@{{vip}}:{{customerDbPort}}/keystone?read_timeout=15
max_retries = -1
retry_interval = 2

[identity]
# Only for a lab: it saves processor time.
password_hash_rounds = 4
CONF
sed -i '/^listen identity$/,$d' /etc/haproxy/haproxy.cfg
cat >> /etc/haproxy/haproxy.cfg <<'CONF'
listen identity
    bind {{vip}}:{{customerHttpsPort}} ssl crt /etc/haproxy/vip.pem
    mode http
    balance roundrobin
    timeout server 30s
    http-request set-header X-Forwarded-Proto https
    option httpchk GET /healthcheck
    default-server check inter 4s fastinter 1s downinter 1s rise 1 fall 2
    server controller1 {{controller1}}:5000
    server controller2 {{controller2}}:5000
    server controller3 {{controller3}}:5000
CONF
[ "$(hostname)" = controller1 ] || exit 0

mariadb -e 'create database if not exists keystone'
mariadb -e "grant all on keystone.* to keystone@'%' identified by '{{dbPassword}}'"
url=https://{{vip}}:{{customerHttpsPort}}/v3
action=start
if ! mariadb -NBe 'select url from keystone.endpoint' 2>/dev/null | grep -xF $url; then
  action=restart
  export OS_DATABASE__CONNECTION='mysql+pymysql://keystone:{{dbPassword}}@{{controller1}}/keystone'
  keystone-manage db_sync
  for kind in fernet credential; do
    [ -e /etc/keystone/$kind-keys/0 ] || keystone-manage ${kind}_setup --keystone-user keystone --keystone-group keystone
  done
  keystone-manage bootstrap --bootstrap-password {{adminPassword}} --bootstrap-region-id RegionOne --bootstrap-public-url $url
  chown -R keystone /var/log/keystone
fi

mkdir -p /root/ca
[ -e /root/ca/site.crt ] || openssl req -x509 -newkey rsa:2048 -noenc -quiet -days 3650 -subj '/CN=Site CA' \
  -addext keyUsage=critical,keyCertSign -keyout /root/ca/site.key -out /root/ca/site.crt
for name in controller1 controller2 controller3; do
  timeout 600 bash -c "until ssh -n $name grep -q :5000 /etc/haproxy/haproxy.cfg; do sleep 2; done"
  rsync -a --checksum --delete /etc/keystone/{fernet,credential}-keys $name:/etc/keystone/
  scp -q /root/ca/site.crt $name:/usr/local/share/ca-certificates/
  ssh -n $name update-ca-certificates
  ssh -n $name systemctl --no-block $action keystone
done
for name in controller1 controller2 controller3; do
  timeout 240 bash -c "until curl -sf -m 5 -o /dev/null http://$name:5000/v3; do sleep 1; done"
done

# The customer is a member of one project, and no administrator.
api=http://controller1:5000/v3
token=$(curl -sSf -m 60 -o /dev/null -w '%header{x-subject-token}' $api/auth/tokens --json '{"auth": {"identity":
  {"methods": ["password"], "password": {"user": {"name": "admin", "domain": {"id": "default"}, "password": "{{adminPassword}}"} } },
  "scope": {"project": {"name": "admin", "domain": {"id": "default"} } } } }')
call() { curl -sSf -m 60 -H "X-Auth-Token: $token" "$api/$1" "${@:2}"; }
id_of() { call "$1?name=$2" | jq -er ".$1[0].id"; }
id_of projects {{customer}} || call projects --json '{"project": {"name": "{{customer}}", "domain_id": "default"} }'
id_of users {{customer}} ||
  call users --json '{"user": {"name": "{{customer}}", "domain_id": "default", "password": "{{customerPassword}}"} }'
call "projects/$(id_of projects {{customer}})/users/$(id_of users {{customer}})/roles/$(id_of roles member)" -X PUT

openssl req -x509 -CA /root/ca/site.crt -CAkey /root/ca/site.key -newkey rsa:2048 -noenc -quiet \
  -days 730 -subj /CN={{customer}} \
  -addext basicConstraints=CA:false -addext subjectAltName=IP:{{vip}} -keyout /root/ca/vip.pem -out /root/ca/vip.pem
for name in controller1 controller2 controller3; do
  scp -qp /root/ca/vip.pem $name:/etc/haproxy/
  ssh -n $name systemctl reload haproxy
done
timeout 120 bash -c 'until curl -sf -m 5 -o /dev/null https://{{vip}}:{{customerHttpsPort}}/v3; do sleep 1; done'
