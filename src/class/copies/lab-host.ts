// The lab host of a copy is a container of the instructor, so no learner can change its answers.

import type { LabHost } from '../../progress/store/testbed.ts'
import { getServicePaths } from '../../testbed/host-services/paths.ts'
import { parseSpeed, speedScript } from '../../testbed/inspect/speed.ts'
import { maxSlowness } from '../limits.ts'
import { deskHome, inside } from '../names.ts'
import { quorate } from '../seats/scripts.ts'

const { state, fencing } = getServicePaths(deskHome)

export const startServicesScript = `systemctl is-active --quiet quorate-serve ||
  systemd-run --quiet --collect --unit quorate-serve -E HOME=/root -E QUORATE_GATE=${inside.gateSocket} ${quorate} serve`

/** The script does not count the services, because the program on the server may be of another version. */
export const areRunningScript = `grep -qs '"running"' ${state} && ! grep -qsE '"(waiting|blocked)"' ${state}`

const readScript = `pid=$(systemctl show quorate-serve -P MainPID); echo "$pid"
grep -s '"failed"' ${fencing} | tail -n 1
if grep -qs "pid.: $pid," ${state} && ${areRunningScript}; then echo running; fi`

/** @param run runs a script in the container */
export const createCopyHost = (run: (script: string) => Promise<string>): LabHost => ({
  readServices: async () => {
    const fingerprint = (await run(readScript)).trim()
    return { fingerprint, areRunning: fingerprint.endsWith('running') }
  },
  startServices: async () => void (await run(startServicesScript)),
  // The time limits cannot grow any further then.
  isOverloaded: async () => (parseSpeed(await run(speedScript))?.slowness ?? 1) > maxSlowness,
  measureSpeed: async () => {
    const speed = parseSpeed(await run(speedScript).catch(() => ''))
    return (
      speed && {
        slowness: Math.min(speed.slowness, maxSlowness),
        ofProcessor: Math.min(speed.ofProcessor, maxSlowness)
      }
    )
  }
})
