#!/bin/bash
# The service was stopped through the cluster, which keeps it stopped.
set -euo pipefail

crm --wait resource stop volume
