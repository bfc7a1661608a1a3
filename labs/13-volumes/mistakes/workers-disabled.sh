#!/bin/bash
# The workers were disabled for the change, and not enabled again. They report, but the scheduler does not choose them.
set -euo pipefail

mariadb -e 'update cinder.services set disabled = 1 where topic = "cinder-volume"; update cinder.clusters set disabled = 1'
