#!/bin/bash
# The measurements of controller1 were copied, so they include this controller, but not controller1.
# zh-CN: 照抄了 controller1 的测量结果：其中有本节点，却没有 controller1。
set -euo pipefail

scp -q -o BatchMode=yes controller1:/root/baseline.txt /root/baseline.txt
