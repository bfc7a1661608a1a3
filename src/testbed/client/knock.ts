import { once } from 'node:events'
import { connect, type Socket } from 'node:net'
import { isSystemError } from '../../base/errors.ts'
import type { Operation } from './operation.ts'

/** No program listens on the port of the discard service. */
const closedPort = 9

/** Tests an address at which no service listens yet. A refused connection proves that a machine has the address. */
export const createKnockOperation = (host: string, isHostAwake: () => boolean): Operation => {
  let socket: Socket | undefined
  return {
    period: 100,
    drop: () => socket?.destroy(),
    perform: async () => {
      if (!isHostAwake()) throw new Error('no running machine has the address')
      const own = connect({ host, port: closedPort })
      socket = own
      await once(own, 'connect').catch((error: unknown) => {
        if (!isSystemError(error) || error.code !== 'ECONNREFUSED') throw error
      })
      own.destroy()
    }
  }
}
