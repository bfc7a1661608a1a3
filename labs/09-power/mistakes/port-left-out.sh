#!/bin/bash
# The agent asks port 80.
set -euo pipefail

crm --wait resource param strip set ip {{labHost}}
