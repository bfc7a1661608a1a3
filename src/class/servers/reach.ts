// This module connects to the servers of a class.

import { lookup } from 'node:dns/promises'
import { once } from 'node:events'
import tls from 'node:tls'
import * as z from 'zod'
import { environmentError, QuorateError } from '../../base/errors.ts'
import { LxdClient } from '../../engines/lxd/client.ts'
import { EngineRefusal, EngineUnreachable, getSystemCode } from '../../engines/lxd/errors.ts'
import { getFingerprint, otherCertificate, parseEndpoint, type Remote } from '../../engines/lxd/remote.ts'
import type { ClassRegister, Server } from '../store.ts'
import type { Token } from './token.ts'

/** A server has this many milliseconds to show its certificate. */
const greetingLimit = 10_000

/** Reads the certificate at an address. Nothing is sent, because the server is not trusted yet. */
const certificateAt = async (address: string, signal: AbortSignal): Promise<string> => {
  const socket = tls.connect({ ...parseEndpoint(address), rejectUnauthorized: false })
  using cleanup = new DisposableStack()
  cleanup.defer(() => socket.on('error', () => undefined).destroy())
  await once(socket, 'secureConnect', { signal })
  return socket.getPeerX509Certificate()?.toString() ?? ''
}

/** Finds the address that first shows the right certificate. @throws environment error `class-server-…` */
const findAddress = async ({ fingerprint, addresses }: Omit<Token, 'text'>) => {
  const found = new AbortController()
  using cleanup = new DisposableStack()
  cleanup.defer(() => found.abort())
  const signal = AbortSignal.any([found.signal, AbortSignal.timeout(greetingLimit)])
  try {
    return await Promise.any(
      addresses.map(async (address) => {
        const pinned = await certificateAt(address, signal)
        if (getFingerprint(pinned) === fingerprint) return { address, pinned }
        throw Object.assign(new Error(address), { code: otherCertificate })
      })
    )
  } catch (error) {
    const codes = error instanceof AggregateError ? error.errors.map(getSystemCode) : []
    const server = addresses[0] ?? ''
    if (codes.includes(otherCertificate)) throw environmentError('class-server-other', { server }, error)
    const detail = codes[0] === 'ABORT_ERR' ? 'ETIMEDOUT' : (codes[0] ?? '')
    throw environmentError('class-server-silent', { server, detail }, error)
  }
}

/** Runs calls to a server. The errors name the server, and give no advice that is meant for a local engine. */
export const runOnServer = async <T>(server: string, call: () => Promise<T>): Promise<T> => {
  try {
    return await call()
  } catch (error) {
    const cause = error instanceof QuorateError && error.code.startsWith('engine-') ? error.cause : error
    if (cause instanceof EngineUnreachable)
      throw environmentError('class-server-silent', { server, detail: cause.code }, error)
    if (!(cause instanceof EngineRefusal)) throw error
    if (cause.status === 403) throw environmentError('class-server-distrusts', { server }, error)
    throw environmentError('class-server-refused', { server, detail: cause.message }, error)
  }
}

const aboutSchema = z.object({
  auth: z.string(),
  api_extensions: z.array(z.string()).catch([]),
  // This key is missing if the client is not trusted.
  environment: z
    .object({
      addresses: z.array(z.string()),
      architectures: z.array(z.string()),
      server_clustered: z.boolean(),
      storage_supported_drivers: z.array(z.object({ Name: z.string() })).nullish()
    })
    .optional()
    .catch(undefined)
})

const membersSchema = z.array(z.object({ server_name: z.string(), url: z.string(), status: z.string() }))

/** This machine runs seats. It is a single server, or a member of a cluster. */
export interface ServerMachine {
  /** Messages show this name. */
  readonly name: string
  readonly server: Server
  readonly remote: Remote
  readonly member: string | undefined
  /** The list has all members of the cluster, and is empty for a single server. */
  readonly members: readonly string[]
  /** The machine itself reaches the engine at this address. */
  readonly ownAddress: string
  /** Learners reach the machine at this name or address. */
  readonly host: string
  readonly isOnline: boolean
  readonly architecture: string
  readonly hasBtrfs: boolean
}

type Credentials = Pick<ClassRegister, 'certificate' | 'key'>

const withClient = async <T>(remote: Remote, use: (client: LxdClient) => Promise<T>): Promise<T> => {
  using client = new LxdClient({ remote, project: 'default' })
  return await runOnServer(remote.address, () => use(client))
}

/** Lists the machines of a server. @throws environment error `class-server-…` */
export const fetchMachines = async (
  { certificate, key }: Credentials,
  server: Server
): Promise<readonly ServerMachine[]> => {
  const { address } = await findAddress(server)
  const remote = { address, pinned: server.pinned, certificate, key }
  return withClient(remote, async (client) => {
    const { auth, environment } = aboutSchema.parse(await client.get('/1.0'))
    if (auth !== 'trusted' || environment === undefined) throw new EngineRefusal(403, '')
    const common = {
      server,
      remote,
      architecture: environment.architectures[0] ?? '',
      hasBtrfs: environment.storage_supported_drivers?.some(({ Name }) => Name === 'btrfs') === true
    }
    if (!environment.server_clustered) {
      const ownAddress = environment.addresses.includes(address) ? address : (environment.addresses[0] ?? address)
      const { host } = parseEndpoint(address)
      return [{ ...common, name: address, member: undefined, members: [], ownAddress, host, isOnline: true }]
    }
    const found = membersSchema.parse(await client.get('/1.0/cluster/members?recursion=1'))
    const members = found.map(({ server_name }) => server_name)
    return found.map(({ server_name: name, url, status }): ServerMachine => {
      const ownAddress = url.replace('https://', '')
      const { host } = parseEndpoint(ownAddress)
      return { ...common, name, member: name, members, ownAddress, host, isOnline: status === 'Online' }
    })
  })
}

/** @throws environment error `class-token-refused`, or the engine's own refusal where the token is not at fault */
const redeemToken = async (client: LxdClient, server: string, token: string): Promise<void> => {
  const { auth, api_extensions } = aboutSchema.parse(await client.get('/1.0'))
  if (auth === 'trusted') return
  // LXD 5.0 takes the token as a password. Later versions refuse any password, and Incus ignores it.
  const asPassword = api_extensions.includes('explicit_trust_token') ? {} : { password: token }
  try {
    await client.change('POST', '/1.0/certificates', { type: 'client', trust_token: token, ...asPassword })
  } catch (error) {
    const isOfToken = error instanceof EngineRefusal && (error.status === 403 || /token|matching/i.test(error.message))
    throw isOfToken ? environmentError('class-token-refused', { server }, error) : error
  }
}

/** Makes a server trust the instructor's certificate. @throws environment error `class-token-refused` */
export const joinServer = async (credentials: Credentials, token: Token): Promise<Server> => {
  const { address, pinned } = await findAddress(token)
  const { certificate, key } = credentials
  await withClient({ address, pinned, certificate, key }, (client) => redeemToken(client, address, token.text))
  const server = { fingerprint: token.fingerprint, pinned, addresses: [address] }
  const members = (await fetchMachines(credentials, server)).flatMap(({ member, ownAddress }) =>
    member ? ownAddress : []
  )
  return { ...server, addresses: [...new Set([address, ...members])] }
}

/**
 * Resolves the name in an address, because the proxy device of a gate takes no names.
 * @throws environment error `class-server-silent`
 */
export const resolveNumericAddress = async (address: string): Promise<string> => {
  const { host, port } = parseEndpoint(address)
  const found = await lookup(host, { order: 'ipv4first' }).catch((error: unknown) => {
    throw environmentError('class-server-silent', { server: address, detail: getSystemCode(error) }, error)
  })
  return `${found.family === 6 ? `[${found.address}]` : found.address}:${port}`
}
