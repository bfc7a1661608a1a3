#!/bin/bash
# A node would not serve alone during an outage. So somebody told the node to ignore the quorum, also after its next start.
# zh-CN: 一个节点在故障期间不肯单独提供服务，于是有人让它忽略法定票数，下次启动后也是如此。
set -euo pipefail

sed -i '/^wsrep_provider_options/s/gcache/pc.ignore_quorum=true; gcache/' /etc/mysql/mariadb.conf.d/99-openstack.cnf
# MariaDB 11.8 has a variable for each option, and refuses to change them together.
mariadb -e "set global wsrep_provider_pc_ignore_quorum = on" 2>/dev/null ||
  mariadb -e "set global wsrep_provider_options = 'pc.ignore_quorum = true'"
