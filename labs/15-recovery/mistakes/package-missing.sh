#!/bin/bash
# The packages were installed from memory.
set -euo pipefail

dpkg --remove python3-pika
