#!/bin/bash
# One controller has got corosync and Pacemaker, but not the fence agent.
set -euo pipefail

dpkg --remove --force-depends "$(dpkg --search /usr/sbin/fence_redfish | cut -d : -f 1)"
