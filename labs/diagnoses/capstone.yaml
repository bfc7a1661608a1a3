# yaml-language-server: $schema=../../docs/schemas/diagnoses.json
# These labs are exams. A diagnosis says what the customer sees, and leaves the search to the learner.
- code: capstone.database-refuses
  when: { run(capstone.copies).output: { includes: Access denied } }
  explains: [run(capstone.copies).exitCode]
  message:
    en: MariaDB on {{node}} answers, but does not let the customer's account use the database {{customer}}.
    zh-CN: '{{node}} 上的 MariaDB 有响应，但不允许客户的账号使用数据库 {{customer}}。'

- code: capstone.nothing-at-vip
  when: { run(capstone.at-vip).output: { includes: Can't connect } }
  explains: [run(capstone.at-vip).exitCode]
  message:
    en: Nothing accepts a connection from {{node}} at {{vip}}:{{customerDbPort}}.
    zh-CN: 没有程序在 {{vip}}:{{customerDbPort}} 接受来自 {{node}} 的连接。

- code: capstone.broker-refuses
  when: { run(capstone.queue).output: { includes: NOT_ALLOWED } }
  explains: [run(capstone.queue).exitCode]
  message:
    en: RabbitMQ on {{node}} accepts the password, but does not let the customer use the virtual host {{customer}}.
    zh-CN: '{{node}} 上的 RabbitMQ 接受了密码，但不允许客户使用虚拟主机 {{customer}}。'

- code: capstone.certificate-refused
  when: { 'url(https://{{vip}}:{{customerHttpsPort}}/v3).error': { includes: (60) } }
  explains: ['url(https://{{vip}}:{{customerHttpsPort}}/v3).status']
  message:
    en: A client on {{node}} does not accept the certificate at the VIP.
    zh-CN: '{{node}} 上的客户端不接受虚拟 IP 上的证书。'

- code: capstone.unavailable
  when: { 'url(https://{{vip}}:{{customerHttpsPort}}/v3).status': 503 }
  message:
    en: TLS at the VIP works, but the answer is "503 Service Unavailable".
    zh-CN: 虚拟 IP 上的 TLS 正常，但得到的响应是“503 Service Unavailable”。
