#!/bin/bash
# A second set of resource defaults has a higher score than the right set.
# zh-CN: 另有一组资源默认值，其分数高于正确的那一组。
set -euo pipefail

cibadmin --create --scope rsc_defaults --xml-text '<meta_attributes id="earlier" score="100">
  <nvpair id="earlier-threshold" name="migration-threshold" value="0"/>
</meta_attributes>'
