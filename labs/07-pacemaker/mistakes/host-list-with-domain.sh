#!/bin/bash
# The host list of a fence device has a name with a domain, but the nodes have short names.
# zh-CN: 隔离设备的主机列表写的是带域名的名称，而节点名是短名称。
set -euo pipefail

crm_resource --resource fence-controller2 --set-parameter pcmk_host_list --parameter-value controller2.lab.example
