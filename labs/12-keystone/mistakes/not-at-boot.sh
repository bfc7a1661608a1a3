#!/bin/bash
# Started by hand, and not enabled.
set -euo pipefail

systemctl disable --quiet keystone
