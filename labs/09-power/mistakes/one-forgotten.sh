#!/bin/bash
# The map has only the controller of the exercise.
set -euo pipefail

crm --wait resource param strip set pcmk_host_map controller3:03
