#!/bin/bash
# Somebody gave the VIP to a second controller by hand.
# zh-CN: 有人手动把 VIP 又加到了另一个控制节点上。
set -euo pipefail

ip -4 -oneline address show | grep -q 'inet {{vip}}/' && exit 0
case $(hostname) in
  controller1) address={{controller1}} ;;
  controller2) address={{controller2}} ;;
  controller3) address={{controller3}} ;;
esac
card=$(ip -4 -oneline address show | awk -v address="$address" 'index($4, address "/") == 1 { print $2 }')
ip address add {{vip}}/24 dev "$card"
