// Only the machine's root can raise these limits of the kernel. All unprivileged containers count as one user.

import type { Host } from '../host.ts'

export interface KernelLimit {
  /** `sysctl` uses this name. */
  readonly name: string
  /** The need was measured in a controller with the services of the course, and has room to spare. */
  readonly perController: number
  /** This amount is needed with any number of controllers. */
  readonly base: number
  /** This command prints the value in a container that cannot read the limit's file. */
  readonly command?: string
}

/** Many systems allow 128 instances. Without a free instance, systemd-networkd cannot give a controller addresses. */
export const inotifyInstances: KernelLimit = { name: 'fs.inotify.max_user_instances', perController: 12, base: 16 }

/** systemd makes two keys for each service, and the kernel allows 200. Without keys, mounts such as `/tmp` fail. */
const keyCount: KernelLimit = { name: 'kernel.keys.maxkeys', perController: 45, base: 0 }

const keyBytes: KernelLimit = { name: 'kernel.keys.maxbytes', perController: 1000, base: 0 }

/** Older kernels hide these files from containers. A socket that asks for too much gets twice the limit. */
const socketBuffer = (name: string, option: string): KernelLimit => ({
  name,
  perController: 0,
  base: 4 * 1024 ** 2,
  command: `perl -MSocket -le 'socket S, AF_UNIX, SOCK_DGRAM, 0 or die; setsockopt S, SOL_SOCKET, ${option}, 1 << 29; print unpack("i", getsockopt S, SOL_SOCKET, ${option}) / 2'`
})

/** Corosync needs buffers of 8 MiB to start, and a container cannot exceed the limits. Many systems allow 208 KiB. */
export const socketBuffers: readonly KernelLimit[] = [
  socketBuffer('net.core.rmem_max', 'SO_RCVBUF'),
  socketBuffer('net.core.wmem_max', 'SO_SNDBUF')
]

export const kernelLimits: readonly KernelLimit[] = [inotifyInstances, keyCount, keyBytes, ...socketBuffers]

export const getLimitFile = ({ name }: KernelLimit): string => `/proc/sys/${name.replaceAll('.', '/')}`

const needOf = ({ perController, base }: KernelLimit, controllers: number): number => controllers * perController + base

export interface LimitFound {
  readonly limit: KernelLimit
  readonly value: number
  readonly isEnough: boolean
}

/** @param text the content of the limit's file @returns undefined if the kernel has no such limit */
export const judgeLimit = (
  limit: KernelLimit,
  text: string | undefined,
  controllers: number
): LimitFound | undefined => {
  const value = Number.parseInt(text ?? '', 10)
  return Number.isSafeInteger(value) ? { limit, value, isEnough: value >= needOf(limit, controllers) } : undefined
}

/** A limit costs nothing until it is used, so it is raised once for more controllers than a large server holds. */
const generousControllers = 1000

/** The system reads this file at each start, after the distribution's own settings. A later line wins. */
const settingsFile = '/etc/sysctl.d/60-quorate.conf'

/** Builds the shell command with which root raises limits, for now and for later starts. */
export const buildRaiseCommand = (limits: readonly KernelLimit[], controllers: number): string => {
  const settings = limits.map((limit) => `${limit.name}=${needOf(limit, Math.max(controllers, generousControllers))}`)
  return `sysctl -w ${settings.join(' ')} | tee -a ${settingsFile}`
}

const readLimit = async (host: Host, limit: KernelLimit): Promise<string | undefined> => {
  const text = await host.readText(getLimitFile(limit))
  if (text !== undefined || limit.command === undefined) return text
  const result = await host.runProgram('sh', ['-c', limit.command])
  return result.kind === 'ended' ? result.stdout : undefined
}

/** Judges the limits of this machine. */
export const findLimits = async (host: Host, controllers: (limit: KernelLimit) => number): Promise<LimitFound[]> => {
  const found = await Promise.all(
    kernelLimits.map(async (limit) => judgeLimit(limit, await readLimit(host, limit), controllers(limit)))
  )
  return found.filter((one) => one !== undefined)
}

/** Tests whether root may raise a limit. A container cannot write the file. Other users can only test its mode. */
export const canRaise = async ({ user, runProgram }: Host, limit: KernelLimit): Promise<boolean> => {
  const test = user === 'root' ? 'test -w "$1"' : 'test -n "$(find "$1" -perm -u+w)"'
  const result = await runProgram('sh', ['-c', test, 'sh', getLimitFile(limit)])
  return result.kind === 'ended' && result.exitCode === 0
}

/** The script does not use `sysctl`, which a small system may lack. */
const raisingScript = `printf '%s\\n' "$2" >"$3" && printf '%s = %s\\n' "$1" "$2" >>"$4"`

/** Raises the limits that are too low, for now and for later starts. The caller is root, and has to read them again. */
export const raiseLimits = async (host: Host, found: readonly LimitFound[]): Promise<void> => {
  for (const { limit } of found.filter(({ isEnough }) => !isEnough)) {
    const value = String(needOf(limit, generousControllers))
    await host.runProgram('sh', ['-c', raisingScript, 'sh', limit.name, value, getLimitFile(limit), settingsFile])
  }
}
