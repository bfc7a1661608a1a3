#!/bin/bash
# The agent for the power strip. The power cut is an exercise, and leaves nothing to configure.
set -euo pipefail

DEBIAN_FRONTEND=noninteractive apt-get install -y -qq fence-agents-eps
