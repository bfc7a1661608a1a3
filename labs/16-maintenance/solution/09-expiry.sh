#!/bin/bash
# Each controller watches the certificate that users get.
set -euo pipefail

install -m 755 /dev/stdin /usr/local/sbin/watch-certificate <<'SH'
#!/bin/bash
while sleep 10; do
  served=$(timeout 5 openssl s_client {{vip}}:{{httpsPort}} </dev/null 2>/dev/null)
  # Another alert reports a port that does not answer.
  [[ $served = *'BEGIN CERTIFICATE'* ]] || continue
  resolved=true
  openssl x509 -noout -checkend $(({{warningDays}} * 86400)) <<<"$served" || resolved=false
  curl -s -m 5 http://{{labHost}}:{{pagerPort}}/page -d resolved=$resolved \
    -d 'what=the certificate at the VIP ends soon' -d severity=warning
done >/dev/null
SH
cat > /etc/systemd/system/watch-certificate.service <<'UNIT'
[Service]
ExecStart=/usr/local/sbin/watch-certificate
Restart=always

[Install]
WantedBy=multi-user.target
UNIT
systemctl daemon-reload
systemctl enable watch-certificate
systemctl restart watch-certificate
