// An outlet of the power strip feeds one controller and its BMC.

import type { NodeName } from '../../../base/topology.ts'
import type { Power } from './power.ts'

export interface Outlets {
  /** Resolves when the machine has followed. A machine boots when its power comes back, as most servers are set to. */
  switchTo(node: NodeName, state: 'on' | 'off', by: string): Promise<void>
  /** Lists the controllers whose outlet is off, so they certainly have no power. Rejects if the engine cannot tell. */
  listOff(): Promise<readonly NodeName[]>
}

/** The state is not stored. An outlet that wrongly shows as on only makes a fence agent switch it off again. */
export const createOutlets = (power: Power): Outlets => {
  const requests = new Map<NodeName, { isDone: boolean }>()

  const switchOff = async (node: NodeName, by: string): Promise<void> => {
    const request = { isDone: false }
    requests.set(node, request)
    request.isDone = (await power.reset(node, 'ForceOff', by)) === 'done'
    if (!request.isDone && requests.get(node) === request) requests.delete(node)
  }

  return {
    switchTo: async (node, state, by) => {
      if (state === 'off') await switchOff(node, by)
      else if (requests.delete(node)) await power.reset(node, 'On', by)
    },
    listOff: async () => {
      const off: NodeName[] = []
      for (const [node, request] of [...requests].filter(([, { isDone }]) => isDone)) {
        const state = await power.stateOf(node)
        if (requests.get(node) !== request) continue
        if (state === 'Off') off.push(node)
        // `quorate up` or a rollback has started the machine.
        else requests.delete(node)
      }
      return off
    }
  }
}
