import { join } from 'node:path'
import type { Home } from '../store/home.ts'

/**
 * The files of the lab host's services. They run in one process, which outlives the command that
 * started it. A file tells whether they should run, so that any command can start them again after a reboot or a crash, and so
 * that a process which starts too late ends at once.
 */
export const getServicePaths = ({ hostServices }: Home) => {
  const file = (name: string): string => join(hostServices, name)
  return {
    /** Exists while the services should run, and names their lab. Touched whenever a process is started. */
    wanted: file('wanted.json'),
    /** Held by the process of the services. */
    lock: file('process.lock'),
    /** The last state that this process has reported. */
    state: file('state.json'),
    log: file('log'),
    key: file('bmc-key.pem'),
    certificate: file('bmc-certificate.pem'),
    fencing: file('fencing.jsonl')
  }
}
