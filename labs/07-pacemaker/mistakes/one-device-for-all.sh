#!/bin/bash
# A device is offered for all three controllers, although its address names one machine.
set -euo pipefail

crm --wait resource param fence-controller1 set pcmk_host_list 'controller1 controller2 controller3'
