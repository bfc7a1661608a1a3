// LXD daemons on this machine, each in its own namespaces for network, mounts and processes. Needs root.

import { type ChildProcess, execFileSync, type SpawnOptions, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, openSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { lxc } from '../../../class/instructor.ts'

const network = '10.75.0'
const bridge = 'qrmembers'
export const memberNames = ['m1', 'm2', 'm3'] as const

const shell = (script: string, input = '', environment: NodeJS.ProcessEnv = {}): string =>
  execFileSync('sh', ['-ec', script], { input, encoding: 'utf8', env: { ...process.env, ...environment } })

/** LXD takes its bridges for others without a sysfs of its own network. */
const daemon = `mkdir -p "$LXD_DIR/cgroup"; mount --rbind /sys/fs/cgroup "$LXD_DIR/cgroup"
mount -t sysfs sysfs /sys; mount --rbind "$LXD_DIR/cgroup" /sys/fs/cgroup; umount -l "$LXD_DIR/cgroup"
lxd --group root & wait`

export const startDaemons = async (names: readonly string[], form: 'cluster' | 'single') => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-members-'))
  const environmentOf = (name: string) => ({ LXD_DIR: join(folder, name), LXD_CONF: join(folder, 'client') })
  const running = new Map<string, ChildProcess>()

  /** As a power cut: the daemon and all its containers end with their namespace. */
  const kill = async (name: string): Promise<void> => {
    const child = running.get(name)
    running.delete(name)
    if (child?.kill('SIGKILL')) await once(child, 'exit')
    shell(`ip link delete qr${name} 2>/dev/null || true; ip netns delete qr${name} 2>/dev/null || true`)
  }
  const stop = async (): Promise<void> => {
    for (const name of memberNames) await kill(name)
    shell(`ip link delete ${bridge} 2>/dev/null || true`)
    rmSync(folder, { recursive: true, force: true, maxRetries: 20, retryDelay: 500 })
  }
  for (const name of memberNames) await kill(name)
  shell(`ip link delete ${bridge} 2>/dev/null || true
ip link add ${bridge} type bridge; ip address add ${network}.1/24 dev ${bridge}; ip link set ${bridge} up`)
  try {
    for (const [index, name] of names.entries()) {
      const address = `${network}.${11 + index}`
      const environment = environmentOf(name)
      shell(`ip netns add qr${name}; ip link add qr${name} type veth peer name eth0 netns qr${name}
ip link set qr${name} master ${bridge} up
ip -n qr${name} address add ${address}/24 dev eth0; ip -n qr${name} link set eth0 up; ip -n qr${name} link set lo up`)
      mkdirSync(environment.LXD_DIR, { mode: 0o711 })
      shell(`chmod 711 ${folder}`)
      const log = openSync(join(folder, `${name}.log`), 'w')
      const isolated = ['unshare', '--mount', '--propagation=private', '--pid', '--kill-child', '--mount-proc']
      const options = { env: { ...process.env, ...environment }, stdio: ['ignore', log, log] } satisfies SpawnOptions
      running.set(name, spawn('nsenter', [`--net=/run/netns/qr${name}`, ...isolated, 'sh', '-ec', daemon], options))
      const joins = form === 'cluster' && index > 0
      const token = joins ? await lxc(['cluster', 'add', name, '--quiet'], environmentOf('m1')) : ''
      const settings = joins
        ? { cluster: { enabled: true, server_address: `${address}:8443`, cluster_token: token } }
        : {
            config: { 'core.https_address': `${address}:8443` },
            ...(form === 'cluster' && { cluster: { enabled: true, server_name: name } })
          }
      shell('lxd waitready --timeout 120; lxd init --preseed', JSON.stringify(settings), environment)
    }
  } catch (error) {
    await stop()
    throw error
  }
  return { environmentOf, kill, stop, pidOf: (name: string) => running.get(name)?.pid }
}
