#!/bin/bash
# Keystone was only ever started by hand.
set -euo pipefail

systemctl disable --quiet keystone
