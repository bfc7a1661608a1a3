#!/bin/bash
# Runs in the template while it boots. Older AppArmor profiles of the engines deny some mounts that systemd makes for the
# sandbox of a unit, and such a unit never starts. This tries each option, switches off those that fail for all services, and
# prints their names. Where nothing is denied, it changes nothing.
# Usage: sandbox.sh SECONDS, the time that systemd has to answer.
set -u
limit=$1

# Each option as a unit would set it, and the lines that switch it off.
options=(
  'SetCredential=a:b SetCredential= LoadCredential= ImportCredential='
  'PrivateTmp=yes PrivateTmp=no'
  'PrivateDevices=yes PrivateDevices=no'
  'PrivateNetwork=yes PrivateNetwork=no'
  'PrivateIPC=yes PrivateIPC=no'
  'PrivateUsers=yes PrivateUsers=no'
  'PrivateMounts=yes PrivateMounts=no'
  'ProtectSystem=strict ProtectSystem=no'
  'ProtectHome=yes ProtectHome=no'
  'ProtectHostname=yes ProtectHostname=no'
  'ProtectKernelTunables=yes ProtectKernelTunables=no'
  'ProtectKernelModules=yes ProtectKernelModules=no'
  'ProtectKernelLogs=yes ProtectKernelLogs=no'
  'ProtectControlGroups=yes ProtectControlGroups=no'
  'ProtectProc=invisible ProtectProc=default'
  'ProcSubset=pid ProcSubset=all'
  'ReadWritePaths=/var ReadWritePaths='
  'ReadOnlyPaths=/var ReadOnlyPaths='
  'InaccessiblePaths=/mnt InaccessiblePaths='
)

# It needs neither the journal nor D-Bus, which may be among the units that do not start.
starts_with() {
  timeout $((limit / 4)) systemd-run --quiet --collect --service-type=oneshot --property={DefaultDependencies=no,StandardOutput=null} \
    "${@/#/--property=}" true
}

# systemd answers a moment after the start. Where it runs no unit at all, the self-test says why.
until starts_with 2>/dev/null; do
  ((SECONDS < limit)) || exit
  sleep 0.1
done

settings=("${options[@]%% *}")
off=()
until starts_with "${settings[@]}" 2>/dev/null; do
  # The first option that fails together with those before it: some fail only in combination.
  count=1
  while ((count < ${#settings[@]})) && starts_with "${settings[@]:0:count}" 2>/dev/null; do ((count++)); done
  ((${#settings[@]} > 0)) || exit
  read -ra lines <<<"${options[count - 1]#* }"
  off+=("${lines[@]}")
  options=("${options[@]:0:count-1}" "${options[@]:count}")
  settings=("${options[@]%% *}")
done
((${#off[@]} > 0)) || exit

folder=/usr/local/lib/systemd/system/service.d
mkdir -p $folder
printf '%s\n' '# The lab host denies these parts of the sandbox in a container, so Quorate has switched them off.' \
  '[Service]' "${off[@]}" >$folder/zz-lab-host.conf
sync
echo "${off[@]%%=*}"
