#!/bin/bash
# `backend_host` is in [DEFAULT], and not in the section of the back end.
# zh-CN: `backend_host` 写在 [DEFAULT] 段中，而不是后端的配置段中。
set -euo pipefail

sed -i -e '/^backend_host/d' -e '/^enabled_backends/a backend_host = {{volumeHost}}' /etc/cinder/cinder.conf.d/lab.conf
