import { once } from 'node:events'
import { connect } from 'node:net'
import { isSystemError } from '../../base/errors.ts'

/** Tells whether an address is reached before the signal aborts. A refusal counts, as it comes from that address. */
export const canConnect = (address: string, port: number, signal: AbortSignal): Promise<boolean> => {
  const socket = connect({ host: address, port, signal })
  return once(socket, 'connect')
    .then(
      () => true,
      (error: unknown) => isSystemError(error) && error.code === 'ECONNREFUSED'
    )
    .finally(() => socket.destroy())
}
