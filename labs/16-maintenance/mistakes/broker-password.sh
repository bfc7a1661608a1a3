#!/bin/bash
# The broker has another password than the files.
set -euo pipefail

rabbitmqctl -q change_password keystone2 another
