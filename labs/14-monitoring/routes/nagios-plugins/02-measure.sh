#!/bin/bash
# The plug-ins, and RabbitMQ's page of metrics, which costs less than rabbitmqctl.
set -euo pipefail

apt-get install -y -qq monitoring-plugins-basic monitoring-plugins-contrib
rabbitmq-plugins -q enable rabbitmq_prometheus
