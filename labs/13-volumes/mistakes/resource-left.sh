#!/bin/bash
# The resource was only made unmanaged. It stops two workers as soon as somebody manages it again.
set -euo pipefail

crm -F configure primitive cinder-volume systemd:cinder-volume meta is-managed=false
