#!/bin/bash
# curl accepts this CA, and Python does not.
set -euo pipefail

openssl req -x509 -key /root/ca/key.pem -days 3650 -subj '/CN=Cloud CA' -out /usr/local/share/ca-certificates/cloud-ca.crt
