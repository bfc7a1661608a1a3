import { type NodeName, nodeNames } from '../../base/topology.ts'
import type { MachineState } from '../../engines/engine.ts'
import { removeFile } from '../../progress/store/files.ts'
import type { Testbed } from '../../progress/store/testbed.ts'

/** Takes away the faults that no script on a controller can end: a dead BMC, a frozen machine, and a loss of power. */
export const reviveMachines = async ({ home, controllers }: Testbed): Promise<void> => {
  await removeFile(home.deadBmcs)
  const states = await Promise.all(nodeNames.map((node) => controllers.stateOf(node)))
  const listInState = (state: MachineState): readonly NodeName[] => nodeNames.filter((_, at) => states[at] === state)
  await Promise.all([controllers.thaw(listInState('frozen')), controllers.start(listInState('stopped'))])
}
