#!/bin/bash
# One controller did not get the package.
set -euo pipefail

dpkg --purge fence-agents-eps
