#!/bin/bash
# A fence device was copied from the device before it, so it has the address of another machine. The device starts, and reports no
# error.
# zh-CN: 一个隔离设备抄自上一个设备，地址还是另一台机器的。该设备能启动，也不报错。
set -euo pipefail

crm_resource --resource fence-controller2 --set-parameter systems_uri --parameter-value /redfish/v1/Systems/controller3
