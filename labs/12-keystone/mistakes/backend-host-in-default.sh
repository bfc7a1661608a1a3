#!/bin/bash
# backend_host is in [DEFAULT], not in the backend's section.
set -euo pipefail

sed -i -e '/^backend_host/d' -e '/^enabled_backends/a backend_host = {{volumeHost}}' /etc/cinder/cinder.conf.d/lab.conf
