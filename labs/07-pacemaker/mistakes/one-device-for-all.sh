#!/bin/bash
# A fence device is offered for all three controllers, although its address names one machine.
# zh-CN: 一个隔离设备声称能隔离三个控制节点，而其地址只对应一台机器。
set -euo pipefail

crm --wait resource param fence-controller1 set pcmk_host_list 'controller1 controller2 controller3'
