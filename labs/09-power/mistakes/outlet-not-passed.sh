#!/bin/bash
# A setting for BMCs, with which Pacemaker tells the agent no outlet.
set -euo pipefail

crm --wait resource param strip set pcmk_host_argument none
