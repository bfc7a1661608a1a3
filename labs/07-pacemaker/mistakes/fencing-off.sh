#!/bin/bash
# Fencing is switched off, as most guides do first.
set -euo pipefail

crm configure property stonith-enabled=false
