#!/bin/bash
# The project is not there under its name.
# zh-CN: 找不到这个名称的项目。
set -euo pipefail

mariadb -e "update keystone.project set name = 'test' where name = '{{projectName}}'"
