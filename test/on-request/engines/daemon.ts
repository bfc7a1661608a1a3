// One of Debian's daemons, in a root file system and namespaces of its own. Needs root.

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, existsSync, mkdirSync, mkdtempSync, openSync, rmSync } from 'node:fs'
import http from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { setTimeout } from 'node:timers/promises'
import { execa } from 'execa'
import { codeNames, type Release } from '../../../src/base/release.ts'
import type { DaemonKind } from '../../../src/engines/lxd/daemon.ts'
import { debianCache, need, sourcesOf } from '../../support/debian.ts'

export interface DaemonPackage {
  /** Names its folder. */
  readonly id: string
  readonly kind: DaemonKind
  readonly release: Release
  readonly isBackport?: true
}

export const daemonPackages = [
  { id: 'lxd-12', kind: 'lxd', release: 12, lowLevel: 'block' },
  { id: 'lxd-13', kind: 'lxd', release: 13, lowLevel: 'allow' },
  { id: 'incus-6', kind: 'incus', release: 13, lowLevel: 'allow' },
  { id: 'incus-7', kind: 'incus', release: 13, isBackport: true, lowLevel: 'block' }
] as const

const rootOf = async ({ id, kind, release, isBackport }: DaemonPackage): Promise<string> => {
  const root = join(debianCache, id)
  if (existsSync(root)) return root
  mkdirSync(debianCache, { recursive: true })
  const name = codeNames[release]
  const suite = isBackport ? `${name}-backports` : name
  const sources = await sourcesOf(release)
  const backports = sources
    .filter((one) => isBackport && one.includes(` ${name} `))
    .map((one) => one.replace(` ${name} `, ` ${suite} `))
  await execa('sh', [
    join(import.meta.dirname, 'daemon-root.sh'),
    root,
    name,
    kind === 'lxd' ? 'lxd' : 'incus-base',
    suite,
    ...sources,
    ...backports
  ])
  return root
}

const namespace = 'qrdaemon'
const address = '10.74.0.2'

const removeNetwork = `ip link delete ${namespace}; ip netns delete ${namespace}`
const makeNetwork = `ip netns add ${namespace}; ip link add ${namespace} type veth peer name eth0 netns ${namespace}
ip address add 10.74.0.1/24 dev ${namespace}; ip link set ${namespace} up
ip -n ${namespace} address add ${address}/24 dev eth0; ip -n ${namespace} link set eth0 up; ip -n ${namespace} link set lo up`

/** @param network `shared` lets this machine reach the controllers and the desks */
export const startDaemon = async (wanted: DaemonPackage, network: 'own' | 'shared' = 'own') => {
  await need({ ip: 'iproute2', mksquashfs: 'squashfs-tools', 'apt-ftparchive': 'apt-utils', ssh: 'openssh-client' })
  const root = await rootOf(wanted)
  const state = mkdtempSync(join(tmpdir(), 'quorate-daemon-'))
  chmodSync(state, 0o711)
  if (network === 'own') await execa('sh', ['-c', `{ ${removeNetwork}; } 2>/dev/null; set -e; ${makeNetwork}`])
  const log = openSync(join(debianCache, `${wanted.id}.log`), 'w')
  const isolated = ['setpriv', '--pdeathsig', 'KILL', 'unshare', '--mount', '--pid', '--kill-child']
  const script = ['sh', join(import.meta.dirname, 'run-daemon.sh'), root, state, wanted.kind]
  const networkFile = network === 'own' ? `/run/netns/${namespace}` : '/proc/self/ns/net'
  const child = spawn('nsenter', [`--net=${networkFile}`, ...isolated, ...script], {
    stdio: ['ignore', log, log]
  })
  const socketPath = join(state, 'unix.socket')
  const call = async <T>(method: string, path: string, body?: object): Promise<T> => {
    const [answer] = await once(http.request({ socketPath, method, path }).end(JSON.stringify(body)), 'response')
    return ((await json(answer)) as { metadata: T }).metadata
  }
  type About = { environment: { server_version: string } }
  const readVersion = async (): Promise<string> => (await call<About>('GET', '/1.0')).environment.server_version
  const startLimit = AbortSignal.timeout(300_000)
  while ((await readVersion().catch(() => undefined)) === undefined) await setTimeout(200, 0, { signal: startLimit })
  return {
    socketPath,
    root,
    version: await readVersion(),
    /** Lets it answer over HTTPS. @returns a token, as its own client prints one */
    newToken: async (): Promise<string> => {
      await call('PATCH', '/1.0', { config: { 'core.https_address': `${address}:8443` } })
      const request = { name: 'quorate', type: 'client', token: true }
      const { metadata } = await call<{ metadata: object }>('POST', '/1.0/certificates', request)
      const { fingerprint, addresses, secret } = metadata as Record<string, unknown>
      return btoa(JSON.stringify({ client_name: request.name, fingerprint, addresses, secret }))
    },
    stop: async (): Promise<void> => {
      if (child.kill('SIGKILL')) await once(child, 'exit')
      if (network === 'own') await execa('sh', ['-c', removeNetwork], { reject: false })
      rmSync(state, { recursive: true, force: true, maxRetries: 20, retryDelay: 500 })
    }
  }
}
