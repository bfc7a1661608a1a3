#!/bin/bash
# Without backend_host, the service is named after its controller.
set -euo pipefail

sed -i '/^backend_host/d' /etc/cinder/cinder.conf.d/lab.conf
