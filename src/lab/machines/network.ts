// Whether a firewall of the lab host stands in the way. Nothing on the host shows that, so a controller tries it.

import { isInDesk } from '../../desk.ts'
import type { DoctorFinding } from '../../engine/engine.ts'
import { QuorateError } from '../../errors.ts'
import { hostPorts, nodeNames } from '../../topology.ts'
import { readHostServices } from '../host-services/host-services.ts'
import { type OpenLab, slownessOf } from '../store/open-lab.ts'
import { identityOf, readRecord } from '../store/record.ts'
import type { LabContext } from './session.ts'

/** No findings unless all controllers run. */
export const tryNetwork = async (lab: OpenLab): Promise<readonly DoctorFinding[]> => {
  const { controllers, record, home } = lab
  const states = await Promise.all(nodeNames.map((node) => controllers.stateOf(node)))
  if (isInDesk() || states.some((state) => state !== 'running')) return []
  const { labHost, nodes } = controllers.identity.topology
  const seconds = String(Math.ceil(2 * slownessOf(lab)))
  const levelOf = async (...command: readonly string[]): Promise<DoctorFinding['level']> =>
    (await controllers.exec('controller1', command)).exitCode === 0 ? 'ok' : 'warn'
  const peer = nodes.controller2.management
  const isListening = (await readHostServices(home)).bmc === 'running'
  const [peers, host] = await Promise.all([
    levelOf('ping', '-c', '1', '-w', seconds, peer),
    isListening ? levelOf('nc', '-z', '-w', seconds, labHost, String(hostPorts.bmc)) : undefined
  ])
  return [
    { id: 'lab.peers', level: peers, detail: `controller1: ping ${peer}`, fixable: false },
    ...(host ? [{ id: 'lab.host', level: host, detail: `${record.prefix}.0.0/24`, fixable: false } as const] : [])
  ]
}

/** The same for `doctor`, which changes nothing and has other findings for an engine that does not answer. */
export const examineNetwork = async ({ home, connect }: LabContext): Promise<readonly DoctorFinding[]> => {
  try {
    const record = await readRecord(home)
    if (record === undefined) return []
    const controllers = await (await connect(record.engine)).controllers(identityOf(record))
    return await tryNetwork({ home, record, controllers }).finally(() => controllers.close())
  } catch (error) {
    if (error instanceof QuorateError) return []
    throw error
  }
}
