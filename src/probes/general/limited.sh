#!/bin/sh
# Runs a command of a lab's author with bash for at most four seconds, and prints at most 64 kB of its output.
# The rest is read and dropped, so that the command ends with its own exit code.
# Usage: limited.sh COMMAND

# shellcheck disable=SC2016
bash -o pipefail -c 'timeout -k 1 4 bash -c "$1" 2>&1 | { head -c 64000; cat >/dev/null; }' bash "$1"
