#!/bin/bash
# A node is left over from Debian's cluster of one. Nobody hears from this node, and nobody can switch it off.
# zh-CN: Debian 自带的单节点集群留下了一个节点。该节点从不应答，也无法被隔离。
set -euo pipefail

cibadmin --create --scope nodes --xml-text '<node id="1084777441" uname="node1"/>'
