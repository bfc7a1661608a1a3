#!/bin/bash
# Left from a careful first test: the device asks for the state in place of cutting the power.
set -euo pipefail

crm --wait resource param strip set pcmk_reboot_action status
