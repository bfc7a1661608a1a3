#!/bin/bash
# controller3 is gone from corosync.conf, but Pacemaker still has it.
set -euo pipefail

cibadmin --create --scope nodes --xml-text '<node id="3" uname="controller3"/>'
