#!/bin/bash
# OVN runs, but would not start at the next boot.
set -euo pipefail

systemctl disable --quiet ovn-central
