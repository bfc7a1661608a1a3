#!/bin/bash
# A page when no controller says that it has quorum.
set -euo pipefail

[ "$(hostname)" = controller1 ] || exit 0

cat > /etc/prometheus/rules/quorum.yml <<'CONF'
groups:
  - name: quorum
    rules:
      - alert: QuorumLost
        expr: absent(ha_cluster_corosync_quorate == 1)
        for: 15s
        annotations:
          summary: no controller has quorum
CONF
systemctl reload prometheus
