import * as z from 'zod'
import { callError } from '../../base/errors.ts'

const tokenSchema = z.object({
  fingerprint: z.string().regex(/^[0-9a-f]{64}$/),
  addresses: z
    .array(z.string().regex(/^(?:[\w.-]+|\[[0-9a-f:.]+\]):\d{1,5}$/i))
    .min(1)
    .max(500),
  secret: z.string(),
  // Tokens with which a member joins a cluster have `server_name` instead.
  client_name: z.string()
})

/** `lxc config trust add` prints a token with the engine's addresses, its fingerprint, and a one-time secret. */
export interface Token extends Pick<z.infer<typeof tokenSchema>, 'fingerprint' | 'addresses'> {
  readonly text: string
}

/**
 * Reads `TOKEN`, or `HOST:PORT=TOKEN` for a server that is reached by another address than its own.
 * @throws call error `class-token`
 */
export const readToken = (typed: string): Token => {
  const [, address, text = ''] = /^(?:(\S+:\d+)=)?(.*)$/s.exec(typed.replace(/\s/g, '')) ?? []
  try {
    const read = JSON.parse(Buffer.from(text, 'base64').toString())
    const { fingerprint, addresses } = tokenSchema.parse({ ...read, ...(address && { addresses: [address] }) })
    return { fingerprint, addresses, text }
  } catch (error) {
    throw callError('class-token', {}, error)
  }
}
