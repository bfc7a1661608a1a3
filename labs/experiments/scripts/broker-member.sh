#!/bin/bash
# A broker that has lost its data starts as a cluster of its own, and still accepts connections.
systemctl is-active --quiet rabbitmq-server || { echo "rabbitmq-server is $(systemctl is-active rabbitmq-server)"; exit 1; }
running=$(timeout 25 rabbitmqctl -q cluster_status --formatter json 2>/dev/null | jq -r '.running_nodes | join(" ")')
echo "the broker knows these running members: ${running:-none}"
[ "$(wc -w <<< "$running")" = 3 ]
