#!/bin/bash
# Two controllers have each other's outlet.
set -euo pipefail

crm --wait resource param strip set pcmk_host_map 'controller1:01;controller2:03;controller3:02'
