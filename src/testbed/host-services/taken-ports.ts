// This module names the programs that keep a service of the lab host from listening.

import type { RunProgram } from '../../base/programs/run.ts'
import { stripControl } from '../../base/text/control.ts'
import { hostPorts, hostServices } from '../../base/topology.ts'
import type { DoctorFinding } from '../../engines/engine.ts'
import type { HostServices } from './host-services.ts'

/** Finds the program in the output of `ss`. Only root sees others' processes, but everybody sees a socket's unit. */
const findListener = (printed: string, address: string): string | undefined => {
  const line = printed.split('\n').find((row) => {
    const local = row.split(/\s+/)[3]?.replace(/:\d+$/, '') ?? ''
    return ['*', '0.0.0.0', '[::]', address].includes(local)
  })
  const [, name] = /users:\(\("([^"]+)"/.exec(line ?? '') ?? /cgroup:\S*\/([^/\s]+\.service)/.exec(line ?? '') ?? []
  return name && stripControl(name)
}

/** The API of LXD and Incus has the port of the virtual BMC by default. @returns the client of that engine */
const clientOf = (program: string): string | undefined =>
  /^(?:snap\.)?lxd\b/.test(program) ? 'lxc' : /^incusd?\b/.test(program) ? 'incus' : undefined

/** @param address the address of the lab host */
export const findTakenPorts = (states: HostServices, address: string, run: RunProgram): Promise<DoctorFinding[]> =>
  Promise.all(
    hostServices
      .filter((service) => states[service] === 'blocked')
      .map(async (service): Promise<DoctorFinding> => {
        const port = hostPorts[service]
        const protocol = service === 'time' ? 'udp' : 'tcp'
        const listed = await run('ss', ['-Hlnpe', `--${protocol}`, `sport = :${port}`])
        const program = listed.kind === 'ended' ? findListener(listed.stdout, address) : undefined
        const client = service === 'bmc' && program !== undefined ? clientOf(program) : undefined
        if (client !== undefined) return { id: 'lab.engine-port', level: 'warn', detail: client, fixable: false }
        const detail = program === undefined ? `${port}/${protocol}` : `${port}/${protocol} (${program})`
        return { id: 'lab.port', level: 'warn', detail, fixable: false }
      })
  )
