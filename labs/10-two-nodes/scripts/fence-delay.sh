#!/bin/bash
# Prints what decides a race between the two fence devices.
ask() { cibadmin --query --xpath "$1" 2>/dev/null | grep -oP '\bvalue="\K[^"]*' | head -n 1; }
seconds() { case $1 in *ms) echo $((${1%ms} / 1000)) ;; *min) echo $((${1%min} * 60)) ;; *) echo $((${1//[!0-9]/} + 0)) ;; esac; }
delay() {
  local device="//primitive[@class='stonith'][.//nvpair[@name='pcmk_host_list'][contains(@value, '$1')]]" base
  base=$(ask "$device//nvpair[@name='pcmk_delay_base']")
  # The value may be a list with a delay for each node.
  [[ $base != *:* ]] || base=$(grep -oP "$1:\K[^; ]*" <<< "$base")
  echo $(($(seconds "$base") + $(seconds "$(ask "$device//nvpair[@name='delay']")")))
}
one=$(delay controller1) two=$(delay controller2)
by_priority=$(seconds "$(ask "//crm_config//nvpair[@name='priority-fencing-delay']")")
priority=$(ask "//meta_attributes/nvpair[@name='priority'][@value > 0]")
random=$(ask "//primitive[@class='stonith']//nvpair[@name='pcmk_delay_max']")
if ((one - two >= 5)) || { ((one == two && by_priority >= 5)) && [ -n "$priority" ]; }; then
  echo 'the race is decided'
else
  echo "controller1 is fenced after $one s, controller2 after $two s${random:+; a random delay of up to $random}"
  ((by_priority == 0)) || echo "priority-fencing-delay: $by_priority s, priority: ${priority:-none}"
fi
