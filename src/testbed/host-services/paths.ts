import { join } from 'node:path'
import type { Home } from '../../progress/store/home.ts'

/**
 * Returns the files of the lab host's services. The services run in one process, which outlives the command that
 * started it. A file tells whether they should run, so that any command can start them again after a reboot or a crash,
 * and so that a process which starts too late ends at once.
 */
export const getServicePaths = ({ hostServices }: Home) => {
  const file = (name: string): string => join(hostServices, name)
  return {
    /** This file exists while the services should run, and names their testbed. Each start touches the file. */
    wanted: file('wanted.json'),
    /** The process of the services holds this lock. */
    lock: file('process.lock'),
    /** This file has the last state that the process has reported. */
    state: file('state.json'),
    log: file('log'),
    key: file('bmc-key.pem'),
    certificate: file('bmc-certificate.pem'),
    fencing: file('fencing.jsonl')
  }
}
