#!/bin/bash
# controller3 was put into standby for the exercise, and stayed there.
# zh-CN: controller3 在练习中转入待机，之后没有恢复。
set -euo pipefail

crm --wait node standby controller3
