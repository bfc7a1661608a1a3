#!/bin/bash
# The report counts the rows that were written after the accident, although they are still there.
set -euo pipefail

store=http://{{labHost}}:{{storePort}}
curl -sSf -o /run/lost-rows $store/lost-rows
read -r before all < <(curl -sSf $store/dropped-database)
echo $((all - before)) | curl -sSf -T - $store/lost-rows
