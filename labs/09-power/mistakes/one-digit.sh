#!/bin/bash
# The agent knows no outlet 1, but its monitor succeeds.
set -euo pipefail

crm --wait resource param strip set pcmk_host_map 'controller1:1;controller2:2;controller3:3'
