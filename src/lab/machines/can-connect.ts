import { once } from 'node:events'
import { connect } from 'node:net'
import { isSystemError } from '../../common/errors.ts'

/** Whether this process reaches an address before the signal aborts. A refusal counts, because it comes from that address. */
export const canConnect = (address: string, port: number, signal: AbortSignal): Promise<boolean> => {
  const socket = connect({ host: address, port, signal })
  return once(socket, 'connect')
    .then(
      () => true,
      (error: unknown) => isSystemError(error) && error.code === 'ECONNREFUSED'
    )
    .finally(() => socket.destroy())
}
