#!/bin/bash
# The services rely on mirrors, as before the upgrade to RabbitMQ 4. No command makes such a policy there, but an upgrade leaves an
# old policy in the tables.
# zh-CN: 服务仍像升级到 RabbitMQ 4 之前那样依赖镜像队列。新版本已无法创建这种策略，但升级前留下的策略还在。
set -euo pipefail

sed -i '/^rabbit_quorum_queue/d' /etc/nova/nova.conf
[ "$(hostname)" = controller1 ] || exit 0
rabbitmqctl -q eval 'rabbit_db_rtparams:set(<<"/">>, <<"policy">>, <<"ha-all">>, [{<<"pattern">>, <<"^(?!amq[.]).*">>},
  {<<"definition">>, [{<<"ha-mode">>, <<"all">>}]}, {<<"priority">>, 0}, {<<"apply-to">>, <<"queues">>}]).' >/dev/null
