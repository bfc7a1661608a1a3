#!/bin/bash
# The workers were disabled for the change, and not enabled again. They report, but the scheduler does not choose them.
# zh-CN: 工作进程在变更时被禁用，之后没有重新启用。它们照常报告状态，但调度器不会选择它们。
set -euo pipefail

mariadb -e 'update cinder.services set disabled = 1 where topic = "cinder-volume"; update cinder.clusters set disabled = 1'
