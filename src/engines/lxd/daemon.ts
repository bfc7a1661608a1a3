import { dirname } from 'node:path'
import * as z from 'zod'
import { environmentError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { pause } from '../../base/pause.ts'
import type { Host } from '../host.ts'
import { getHostSlowness } from '../host-slowness.ts'
import { LxdClient } from './client.ts'
import { EngineUnreachable } from './errors.ts'
import { toUserError } from './failure.ts'
import { projectName } from './names.ts'

/** Incus speaks the API of LXD. */
export type DaemonKind = 'lxd' | 'incus'

/** A `Daemon` is the state of the daemon of one kind on this machine. */
export type Daemon =
  | {
      readonly state: 'ready'
      readonly socketPath: string
      readonly version: string
      readonly processId: number
    }
  /** The daemon runs, but only root and the members of a group may use it. */
  | { readonly state: 'forbidden'; readonly socketPath: string; readonly group: string }
  | { readonly state: 'not-running' }
  | { readonly state: 'not-installed' }

const daemons = {
  lxd: {
    program: 'lxd',
    group: 'lxd',
    socketVariable: 'LXD_SOCKET',
    folderVariable: 'LXD_DIR',
    sockets: ['/var/lib/lxd/unix.socket', '/var/snap/lxd/common/lxd/unix.socket']
  },
  incus: {
    program: 'incusd',
    group: 'incus-admin',
    socketVariable: 'INCUS_SOCKET',
    folderVariable: 'INCUS_DIR',
    sockets: ['/var/lib/incus/unix.socket', '/run/incus/unix.socket']
  }
} as const satisfies Record<DaemonKind, object>

export type ReadyDaemon = Extract<Daemon, { state: 'ready' }>

/** Lists the sockets on which a daemon may listen. As in its own client, a variable overrides the defaults. */
export const listSockets = (kind: DaemonKind, environment: NodeJS.ProcessEnv): readonly string[] => {
  const socket = environment[daemons[kind].socketVariable]
  if (socket) return [socket]
  const folder = environment[daemons[kind].folderVariable]
  return folder ? [`${folder}/unix.socket`] : daemons[kind].sockets
}

/** sd_booted(3) makes the same test. */
const hasSystemd = (host: Host): Promise<boolean> => host.exists('/run/systemd/system')

/** A daemon keeps its disks in the folder of its socket, unless the socket is below `/run`. */
export const getDisksFolder = (socketPath: string): string =>
  socketPath.startsWith('/run/') ? '/var/lib' : dirname(socketPath)

/** A snap includes the programs that its daemon needs. */
export const isSnap = async (host: Host, kind: DaemonKind, daemon: Daemon): Promise<boolean> => {
  if ('socketPath' in daemon) return daemon.socketPath.startsWith('/var/snap/')
  return daemon.state === 'not-running' && host.exists(`/snap/bin/${kind}`)
}

const unitFolders = [
  '/etc/systemd/system',
  '/usr/local/lib/systemd/system',
  '/usr/lib/systemd/system',
  '/lib/systemd/system'
]

/**
 * Tests whether there is a daemon to start. Its program alone does not prove that, because on Ubuntu `lxd` can be
 * a script that would install LXD. On a system with systemd, the daemon also has a unit.
 */
const isInstalled = async (host: Host, kind: DaemonKind): Promise<boolean> => {
  if (await host.exists(`/snap/bin/${kind}`)) return true
  if ((await host.findProgram(daemons[kind].program)) === undefined) return false
  if (!(await hasSystemd(host))) return true
  const units = await Promise.all(unitFolders.map((folder) => host.exists(`${folder}/${kind}.service`)))
  return units.includes(true)
}

/** Finds the name of a group in the text of /etc/group, or else returns its id. */
export const findGroupName = (groups: string, id: number): string =>
  groups
    .split('\n')
    .map((line) => line.split(':'))
    .find((fields) => fields[2] === String(id))?.[0] ?? String(id)

/** Finds the group that may use a daemon. A socket has root's group if the usual group is missing, which is ignored. */
export const findSocketGroup = async (host: Host, kind: DaemonKind, socketPath: string): Promise<string> => {
  const id = await host.groupOf(socketPath)
  return id ? findGroupName((await host.readText('/etc/group')) ?? '', id) : daemons[kind].group
}

const serverSchema = z.object({
  auth: z.string(),
  // This property is missing if the daemon does not trust this user.
  environment: z
    .object({ server: z.string(), server_version: z.string(), server_pid: z.number() })
    .optional()
    .catch(undefined)
})

const askDaemon = async (host: Host, kind: DaemonKind, socketPath: string): Promise<Daemon | undefined> => {
  using client = new LxdClient({ socketPath, project: projectName })
  const forbidden = async (): Promise<Daemon> => ({
    state: 'forbidden',
    socketPath,
    group: await findSocketGroup(host, kind, socketPath)
  })
  try {
    const { auth, environment } = serverSchema.parse(await client.get('/1.0'))
    if (auth !== 'trusted') return await forbidden()
    if (environment?.server !== kind) return undefined
    return {
      state: 'ready',
      socketPath,
      version: environment.server_version,
      processId: environment.server_pid
    }
  } catch (error) {
    // A daemon that has taken the connection and does not answer is still starting.
    if (!(error instanceof EngineUnreachable) || error.code === 'ETIMEDOUT') throw toUserError(error)
    return error.code === 'EACCES' ? await forbidden() : undefined
  }
}

/** Looks for a daemon. The request may start a daemon that waits behind its socket. */
export const findDaemon = async (host: Host, kind: DaemonKind): Promise<Daemon> => {
  if (host.platform !== 'linux') return { state: 'not-installed' }
  const candidates = listSockets(kind, host.environment)
  const answers = await Promise.all(candidates.map((socketPath) => askDaemon(host, kind, socketPath)))
  const ready = answers.find((answer) => answer?.state === 'ready') ?? answers.find((answer) => answer !== undefined)
  if (ready !== undefined) return ready
  return { state: (await isInstalled(host, kind)) ? 'not-running' : 'not-installed' }
}

/** Prefers the running daemon, then the installed daemon, then Incus if it is packaged. Debian's LXD stays at 5.0. */
export const chooseDaemonKind = async (host: Host): Promise<DaemonKind> => {
  const [lxd, incus] = await Promise.all([findDaemon(host, 'lxd'), findDaemon(host, 'incus')])
  const order: readonly Daemon['state'][] = ['ready', 'forbidden', 'not-running', 'not-installed']
  if (lxd.state !== incus.state) return order.indexOf(lxd.state) < order.indexOf(incus.state) ? 'lxd' : 'incus'
  if (lxd.state !== 'not-installed') return 'lxd'
  // A new system may have no package lists yet.
  const debian = await releaseOf(host, 'debian')
  if (debian > 0) return debian >= 13 ? 'incus' : 'lxd'
  return (await releaseOf(host, 'ubuntu')) >= 24 || (await isPackage(host, 'incus')) ? 'incus' : 'lxd'
}

/** Reads the major version, or 0 on another system. Debian's testing has no number, and counts as the newest. */
const releaseOf = async (host: Host, system: 'debian' | 'ubuntu'): Promise<number> => {
  const release = (await host.readText('/etc/os-release')) ?? ''
  return release.split('\n').includes(`ID=${system}`)
    ? Number(/^VERSION_ID="?(\d+)/m.exec(release)?.[1] ?? Infinity)
    : 0
}

/** Tests whether apt has a package. For a virtual package, `apt-cache show` prints nothing. */
const isPackage = async (host: Host, name: string): Promise<boolean> => {
  const shown = await host.runProgram('apt-cache', ['show', '--no-all-versions', name])
  return shown.kind === 'ended' && shown.exitCode === 0 && shown.stdout.trim() !== ''
}

/** `incus-base` is half as large as `incus`, without the parts for virtual machines. Ubuntu 24.04 lacks it. */
export const chooseDaemonPackage = async (host: Host, kind: DaemonKind): Promise<string> => {
  if (kind === 'lxd') return kind
  if (await isPackage(host, 'incus-base')) return 'incus-base'
  // Without package lists, only the name of the system can decide.
  return (await isPackage(host, 'incus')) || (await releaseOf(host, 'ubuntu')) > 0 ? 'incus' : 'incus-base'
}

/** lxcfs shows each container its own memory and processors instead of those of the host. */
const lxcfsFolder = '/var/lib/lxcfs'

/** Tests whether lxcfs is mounted, or is a part of the daemon's snap. */
export const hasLxcfs = async (host: Host, kind: DaemonKind, daemon: Daemon): Promise<boolean> => {
  const mounts = (await host.readText('/proc/mounts')) ?? ''
  const folder = /^\S+ (\S+) fuse\.lxcfs /m.exec(mounts)?.[1]
  // The mount outlives an lxcfs that was killed.
  return (folder !== undefined && (await host.exists(`${folder}/proc`))) || isSnap(host, kind, daemon)
}

/** Starts a program in the background, in its own session, with its output in `$LOG`. */
const startDetached =
  'mkdir -p "${LOG%/*}" && ulimit -n "$(ulimit -Hn)" && exec setsid --fork "$@" </dev/null >>"$LOG" 2>&1'

/** Starts a daemon on a system without systemd. */
const startByHand = async (host: Host, log: string, command: readonly string[]): Promise<void> => {
  await host.runProgram('sh', ['-c', startDetached, 'sh', ...command], { environment: { LOG: log } })
}

/** A daemon has this time to answer, in milliseconds. With many machines, the start takes some seconds. */
const readyLimit = 60_000

const waitUntil = async <T>(poll: () => Promise<T | undefined>, signal: AbortSignal): Promise<T | undefined> => {
  const end = Date.now() + readyLimit * getHostSlowness()
  for (;;) {
    const found = await poll()
    if (found !== undefined || Date.now() > end) return found
    await pause(100, signal)
  }
}

/** The unit of lxcfs does not start in a container, and systemd takes WSL for a container. */
const startLxcfs = `if systemd-detect-virt --container --quiet; then
  mkdir -p /etc/systemd/system/lxcfs.service.d
  printf '[Unit]\\nConditionVirtualization=\\n' >/etc/systemd/system/lxcfs.service.d/quorate.conf
  systemctl daemon-reload
fi
systemctl start lxcfs.service`

/** Mounts lxcfs, unless it is mounted. Running containers see lxcfs after their next start. */
export const mountLxcfs = async (host: Host, kind: DaemonKind, daemon: Daemon, job: Job): Promise<void> => {
  const isMounted = () => hasLxcfs(host, kind, daemon)
  if (await isMounted()) return
  job.report({ step: 'start-daemon' })
  if (await hasSystemd(host)) await host.runProgram('sh', ['-c', startLxcfs])
  else {
    await host.runProgram('umount', ['--lazy', lxcfsFolder])
    await startByHand(host, '/var/log/lxcfs.log', ['lxcfs', lxcfsFolder])
  }
  // If the mount fails, only the figures of memory are wrong, and `doctor` goes on saying so.
  await waitUntil(async () => ((await isMounted()) ? true : undefined), job.signal)
}

/** Starts an installed daemon as the system's own start-up does, and waits until it answers. */
export const startDaemon = async (host: Host, kind: DaemonKind, job: Job): Promise<ReadyDaemon> => {
  job.report({ step: 'start-daemon' })
  const { program, group } = daemons[kind]
  const path = (await host.findProgram(program)) ?? program
  const isInSnap = await isSnap(host, kind, await findDaemon(host, kind))
  const logFolder = isInSnap ? `/var/snap/${kind}/common/${kind}/logs` : `/var/log/${kind}`
  const log = `${logFolder}/${kind}.log`
  if (isInSnap) await host.runProgram('snap', ['start', kind])
  else if (await hasSystemd(host)) await host.runProgram('systemctl', ['start', `${kind}.socket`, `${kind}.service`])
  else await startByHand(host, `${logFolder}/output.log`, [path, '--group', group, '--logfile', log])
  const ready = await waitUntil(async () => {
    const daemon = await findDaemon(host, kind)
    return daemon.state === 'ready' ? daemon : undefined
  }, job.signal)
  if (ready === undefined) throw environmentError('daemon-not-starting', { name: kind, folder: logFolder })
  return ready
}

/** Restarts a daemon. Its machines go on running. */
export const restartDaemon = async (
  host: Host,
  kind: DaemonKind,
  daemon: ReadyDaemon,
  job: Job
): Promise<ReadyDaemon> => {
  if (await hasSystemd(host)) await host.runProgram('systemctl', ['restart', `${kind}.service`])
  else {
    process.kill(daemon.processId, 'SIGTERM')
    await waitUntil(async () => ((await findDaemon(host, kind)).state === 'ready' ? undefined : true), job.signal)
  }
  return startDaemon(host, kind, job)
}
