#!/bin/bash
# The agent's help calls plug required, so the device has got one beside its host map.
set -euo pipefail

crm --wait resource param strip set plug 02
