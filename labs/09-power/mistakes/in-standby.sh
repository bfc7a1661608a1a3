#!/bin/bash
# controller3 was put into standby for the exercise, and stayed there.
set -euo pipefail

crm --wait node standby controller3
