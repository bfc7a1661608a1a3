# yaml-language-server: $schema=../../docs/schemas/diagnoses.json
- code: maintenance.not-restarted
  when: { run(maintenance.setting).number: { not: '{{backLog}}' }, run(maintenance.setting).exitCode: 0 }
  message:
    en: The server on {{node}} was started with another back_log. It reads this option only when it starts.
    zh-CN: '{{node}} 上的服务器启动时用的是另一个 back_log 值。服务器只在启动时读取这个选项。'
  look: my_print_defaults --mysqld | grep back

- code: maintenance.vip-not-named
  when: { run(maintenance.certificates).output: { includes: IP address mismatch } }
  message:
    en: The certificate on {{node}} does not have IP:{{vip}} among its names.
    zh-CN: '{{node}} 上的证书所列的名称里没有 IP:{{vip}}。'
  look: openssl x509 -in /etc/cloud-tls/cert.pem -noout -ext subjectAltName

- code: maintenance.no-key-usage
  when: { run(maintenance.certificates).output: { includes: key usage extension } }
  message:
    en: The certificate of the CA on {{node}} has no keyUsage, so Python refuses everything that it has signed.
    zh-CN: '{{node}} 上的 CA 证书没有 keyUsage，所以 Python 会拒绝该 CA 签发的所有证书。'
  look: openssl x509 -in /etc/ssl/certs/cloud-ca.pem -noout -text

- code: maintenance.http-links
  when: { run(maintenance.https).output: { matches: '^http:' } }
  message:
    en: >-
      TLS works, but Keystone treats the request as plain HTTP. The HAProxy that holds the VIP does not set
      X-Forwarded-Proto to https.
    zh-CN: TLS 正常，但 Keystone 把请求当成了明文 HTTP。持有虚拟 IP 的节点上，HAProxy 没有把 X-Forwarded-Proto 设为 https。
  look: grep -A 5 '^listen keystone' /etc/haproxy/haproxy.cfg

- code: maintenance.tls-optional
  when: { run(maintenance.database-tls).lines: ['Verification: OK', TLS is optional] }
  message:
    en: The account keystone2 still accepts connections without TLS. Change that after every Keystone uses TLS.
    zh-CN: keystone2 账户仍然接受非 TLS 连接。等所有 Keystone 都使用 TLS 之后，再修改这个账户。
  look: mariadb -e 'show create user keystone2'

- code: maintenance.broker-not-verified
  when: { run(maintenance.broker-tls).output: { includes: Keystone lacks } }
  message:
    en: >-
      Keystone on {{node}} needs both ssl and ssl_ca_file in [oslo_messaging_rabbit]. With ssl alone, it accepts any
      certificate.
    zh-CN: '{{node}} 上的 Keystone 需要在 [oslo_messaging_rabbit] 里同时设置 ssl 和 ssl_ca_file。只设置 ssl 时，它会接受任何证书。'
  look: grep -r ^ssl /etc/keystone

- code: maintenance.still-dynamic
  when: { run(maintenance.galera-tls).output: { includes: socket.dynamic } }
  message:
    en: >-
      Galera on {{node}} runs with socket.dynamic, so it also accepts connections without TLS. Remove the option when
      all three have certificates.
    zh-CN: '{{node}} 上的 Galera 启用了 socket.dynamic，所以也接受非 TLS 连接。三个节点都有证书之后，请去掉这个选项。'
  look: my_print_defaults --mysqld | grep provider_options
