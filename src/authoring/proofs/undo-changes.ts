import { Interrupted } from '../../base/errors.ts'
import { type NodeName, nodeNames } from '../../base/topology.ts'
import type { Controllers } from '../../engines/engine.ts'

/**
 * All scripts share these definitions: the folders that labs change, and lists of files and services in which every
 * change shows. A reload changes the time of a service's state as well.
 */
const common = `
export LC_ALL=C
kept=/run/quorate-kept
places='/etc /root /usr/local /var/lib/rabbitmq/.erlang.cookie'
files() {
  find $places \\( -type d -printf '%p\\t%y %m %u:%g\\n' \\) -o -printf '%p\\t%y %m %u:%g %s %T@ %l\\n' 2>/dev/null | sort
}
services() {
  systemctl show --property=Id --property=ActiveState --property=StateChangeTimestampMonotonic '*.service' '*.socket' |
    awk 'BEGIN { RS = ""; FS = "\\n" } { print $1, $2, $3 }' | grep -vE '^Id=(systemd-|ssh|dbus|user|session|[^ ]*@)' | sort
}
# Pacemaker marks the units that it runs.
managed() { find /run/systemd/system -name 50-pacemaker.conf -printf '%h\\n' | sed 's,.*/,,; s/\\.d$//'; }
cluster() { timeout 5 cibadmin --query --scope configuration 2>/dev/null; }
`

// Copied files stay valid after changes were undone; only the list of services is new. A boot deletes everything.
const recordScript = `${common}
if [ ! -e $kept/services ]; then
  rm -rf $kept
  mkdir -m 700 $kept
  cp -a --parents $places $kept 2>/dev/null
  files > $kept/files
  nft list ruleset > $kept/rules
  cluster > $kept/cluster
fi
services > $kept/services
managed > $kept/managed
exit 0
`

const restartServices = `
systemctl reset-failed
stopped=$(< $kept/stopped)
running=$(grep -vxF mariadb.service $kept/running)
if [ -n "$stopped" ]; then timeout 30 systemctl stop $stopped; fi
if [ -n "$running" ]; then timeout 60 systemctl restart $running || exit 1; fi
exit 0
`

/**
 * This script runs on one controller when the services run again on all. Pacemaker retries failed resources by itself
 * when their parameters change. A clean-up at the same time removes the fence device that Pacemaker is just starting,
 * and ends the node's controller process (2.1.5).
 */
const restoreCluster = `${common}
[ -s $kept/cluster ] || exit 0
settled() { crm_resource --wait --timeout=20; }
timeout 30 bash -c 'until cibadmin --query --scope configuration >/dev/null 2>&1; do sleep 0.2; done'
if ! cluster | cmp -s - $kept/cluster; then
  cibadmin --replace --scope configuration --xml-file $kept/cluster || exit 1
  settled
fi
if crm_mon -1 --exclude=all --include=failures | grep -q Failed; then
  crm_resource --cleanup >/dev/null 2>&1
  settled
fi
exit 0
`

const undoScript = `${common}
# Deleted by a reboot: the earlier state is unknown.
[ -e $kept/services ] || exit 1

# Frozen processes cannot be stopped.
ps -eo pid=,stat= | awk '$2 ~ /^T/ { print $1 }' | xargs -r kill -CONT
nft flush ruleset
nft -f $kept/rules

comm -3 $kept/files <(files) | sed 's/^\\t//' | cut -f 1 | sort -u > $kept/changed
while IFS= read -r path; do
  if [ -d "$path" ] && [ ! -L "$path" ] && [ -d "$kept$path" ]; then
    chmod --reference="$kept$path" "$path"
    chown --reference="$kept$path" "$path"
  else
    rm -rf "$path"
    if [ -e "$kept$path" ] || [ -L "$kept$path" ]; then cp -a "$kept$path" "$path"; fi
  fi
done < $kept/changed
if grep -q /systemd/ $kept/changed; then systemctl daemon-reload; fi
if grep -q /sysctl $kept/changed; then systemctl restart systemd-sysctl; fi

# Only a service that was started or reloaded meanwhile has read a wrong file.
changed=$(comm -23 $kept/services <(services))
named() { grep -E "$1" <<< "$changed" | sed 's/^Id=//; s/ .*//'; }
stopped=$(named 'ActiveState=(inactive|failed)' | grep -vxF "$(managed)")
running=$(named 'ActiveState=active')
# A service that Pacemaker has stopped runs elsewhere now, or Pacemaker will start it.
running=$(for unit in $running; do
  grep -qxF "$unit" $kept/managed && [ "$(systemctl is-active "$unit")" = inactive ] || echo "$unit"
done)
# When Pacemaker itself restarts, it also restarts its services.
if grep -q '^pacemaker' <<< "$running"; then running=$(grep -vxF "$(managed)" <<< "$running"); fi
echo "$stopped" > $kept/stopped
echo "$running" > $kept/running
if grep -xF mariadb.service <<< "$running"; then exit 0; fi
${restartServices}
`

/** Records files, services, packet filter and cluster configuration on every controller, for `undoChanges`. */
export const recordState = async (controllers: Controllers, signal: AbortSignal): Promise<void> => {
  await runOn(controllers, nodeNames, recordScript, signal)
}

/**
 * Undoes changes since `recordState` without a boot: files, the services that have read them, packet filter and cluster
 * configuration. It cannot undo changes inside processes and databases, so the caller has to run the checks.
 * @returns whether all scripts succeeded
 */
export const undoChanges = async (controllers: Controllers, signal: AbortSignal): Promise<boolean> => {
  const results = await runOn(controllers, nodeNames, undoScript, signal)
  if (!results.every(hasEnded)) return false
  // If two members of Galera leave at the same moment, the third may lose the majority. Other services wait, because
  // MariaDB may still hold a port that is theirs.
  const withMariadb = results.filter(({ stdout }) => stdout.includes('mariadb.service')).map(({ node }) => node)
  for (const node of withMariadb) {
    const restarted = await runOn(controllers, [node], 'timeout 60 systemctl restart mariadb', signal)
    if (!restarted.every(hasEnded)) return false
  }
  const last = await runOn(controllers, withMariadb, `${common}${restartServices}`, signal)
  return last.every(hasEnded) && (await runOn(controllers, ['controller1'], restoreCluster, signal)).every(hasEnded)
}

const hasEnded = ({ exitCode }: { readonly exitCode: number | undefined }): boolean => exitCode === 0

const runOn = async (controllers: Controllers, nodes: readonly NodeName[], script: string, signal: AbortSignal) => {
  const results = await Promise.all(
    nodes.map(async (node) => ({ node, ...(await controllers.exec(node, ['bash', '-c', script], { signal })) }))
  )
  if (signal.aborted) throw new Interrupted()
  return results
}
