#!/bin/bash
# One controller has not got the certificate of the CA.
set -euo pipefail

rm /usr/local/share/ca-certificates/site.crt
update-ca-certificates
