#!/bin/bash
# Only controller3 watches.
set -euo pipefail

systemctl stop site-watch
