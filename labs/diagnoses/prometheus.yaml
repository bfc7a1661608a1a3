# yaml-language-server: $schema=../../docs/schemas/diagnoses.json
- code: prometheus.invalid-file
  when: { prometheus.errors: { not: [] } }
  explains: [pager.heartbeatAge]
  message:
    en: >-
      A configuration file on {{node}} is invalid, so a reload keeps the old configuration and a start fails:
      {{prometheus.errors}}
    zh-CN: '{{node}} 上有文件无效。这时重新加载会保留旧配置，启动则会失败：{{prometheus.errors}}'
  look: promtool check config /etc/prometheus/prometheus.yml; amtool check-config /etc/prometheus/alertmanager.yml
  rank: 90

- code: prometheus.no-alertmanager
  when: { prometheus.alertmanagers: 0 }
  explains: [pager.heartbeatAge]
  message:
    en: >-
      Prometheus on {{node}} has no Alertmanager to send alerts to. Its alerts fire, but nobody is notified.
    zh-CN: >-
      {{node}} 上的 Prometheus 没有可以接收告警的 Alertmanager。告警会触发，但没有人收到通知。
  look: grep -A 3 ^alerting /etc/prometheus/prometheus.yml
  rank: 70

- code: prometheus.no-heartbeat-rule
  when: { prometheus.hasHeartbeat: false, prometheus.metrics: { gte: 0 } }
  explains: [pager.heartbeatAge]
  message:
    en: >-
      Prometheus on {{node}} has not loaded any rule with the label `severity: heartbeat`. It reads only the files that
      rule_files lists, and only when it starts or is reloaded.
    zh-CN: >-
      {{node}} 上的 Prometheus 没有加载带 `severity: heartbeat` 标签的规则。它只读取 rule_files 列出的文件，而且只在启动或重新加载时读取。
  look: curl -s localhost:9090/api/v1/rules | jq
  rank: 50

- code: prometheus.alertmanager-silent
  when: { prometheus.installed: true, prometheus.alertmanagerAnswers: false }
  explains: [pager.heartbeatAge]
  message:
    en: No Alertmanager answers on {{node}}.
    zh-CN: '{{node}} 上没有 Alertmanager 应答。'
  look: journalctl -u prometheus-alertmanager -n 20
  rank: 55

- code: prometheus.target-down
  when: { prometheus.downTargets: { not: [] } }
  unspecific: true
  message:
    en: >-
      Prometheus on {{node}} cannot scrape {{prometheus.downTargets}}. Rules that use the metrics of these targets
      cannot fire.
    zh-CN: '{{node}} 上的 Prometheus 无法抓取 {{prometheus.downTargets}}。依赖这些指标的规则无法触发。'
  look: promtool query instant http://localhost:9090 'up == 0'
  rank: 40

- code: prometheus.unknown-metric
  when: { prometheus.unknownMetrics: { not: [] } }
  message:
    en: >-
      A rule on {{node}} uses {{prometheus.unknownMetrics}}, which no exporter has ever provided. The rule is valid, but
      it never fires. The names of metrics differ between exporters and between versions.
    zh-CN: '{{node}} 上有规则用到 {{prometheus.unknownMetrics}}，但从来没有 exporter 提供过它。规则有效，却永远不会触发。指标名称因 exporter 和版本而异。'
  look: promtool query labels http://localhost:9090 __name__
  rank: 30

- code: prometheus.never-resolves
  when: { prometheus.neverResolves: true }
  message:
    en: >-
      Alertmanager on {{node}} has no webhook with `send_resolved: true`, so a page stays open after the fault is
      repaired.
    zh-CN: >-
      {{node}} 上的 Alertmanager 没有设置 `send_resolved: true` 的 webhook，所以故障修复之后，寻呼器上的通知仍显示为未恢复。
  look: grep -A 3 webhook /etc/prometheus/alertmanager.yml
  rank: 20
