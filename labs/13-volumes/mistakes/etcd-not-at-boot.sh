#!/bin/bash
# etcd was started, but not enabled.
set -euo pipefail

systemctl disable --quiet etcd
