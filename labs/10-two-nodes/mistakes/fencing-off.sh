#!/bin/bash
# Fencing was switched off to end the races.
set -euo pipefail

crm -F configure property stonith-enabled=false
