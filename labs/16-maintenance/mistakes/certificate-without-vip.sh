#!/bin/bash
# The certificate names only its controller.
set -euo pipefail

sed 's/,IP:{{vip}}//' /usr/local/sbin/issue-certificates | bash
