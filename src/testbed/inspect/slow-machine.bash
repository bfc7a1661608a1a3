# shellcheck shell=bash
# Stands before a solution or an experiment on a slow machine. It multiplies the time limits that scripts have written into
# them by QUORATE_SLOWNESS, a whole number.

# Runs a program. The number after each of some options is multiplied: with_longer_limits '-m --max-time' curl -m 3 URL
with_longer_limits() {
  local options=" $1 " program=$2 words=() word before=$2
  shift 2
  for word; do
    if [[ $options == *" $before "* && $word =~ ^[1-9][0-9]*$ ]]; then word=$((word * QUORATE_SLOWNESS)); fi
    if [[ $word =~ ^(ConnectTimeout=|--connect-timeout=)([1-9][0-9]*)$ ]]; then word=${BASH_REMATCH[1]}$((BASH_REMATCH[2] * QUORATE_SLOWNESS)); fi
    words+=("$word")
    before=$word
  done
  command "$program" "${words[@]}"
}

timeout() {
  if [[ $1 =~ ^([1-9][0-9]*)([smh]?)$ ]]; then set -- "$((BASH_REMATCH[1] * QUORATE_SLOWNESS))${BASH_REMATCH[2]}" "${@:2}"; fi
  with_longer_limits '' timeout "$@"
}
curl() { with_longer_limits '-m --max-time --connect-timeout' curl "$@"; }
mariadb() { with_longer_limits '' mariadb "$@"; }
nc() { with_longer_limits '-w' nc "$@"; }
rabbitmqctl() { with_longer_limits '--timeout' rabbitmqctl "$@"; }
ssh() { with_longer_limits '' ssh "$@"; }
export -f with_longer_limits timeout curl mariadb nc rabbitmqctl ssh

# Loops that wait until a value of SECONDS: it counts more slowly.
# shellcheck disable=SC2034 # the trap reads it
script_began=$EPOCHSECONDS
set -o functrace
trap 'SECONDS=$(((EPOCHSECONDS - script_began) / QUORATE_SLOWNESS))' DEBUG
