import { existsSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { proxyNames } from '../../base/downloads.ts'
import { environmentError } from '../../base/errors.ts'
import { type Call, findVersion, type VmManager, type VmState, vmName } from './vm.ts'

const states: Readonly<Record<string, VmState>> = { Running: 'running', Stopped: 'stopped' }

const start: Call = ['limactl', 'start', '--tty=false', vmName]

/** Lima is for macOS and Linux. No folder of the computer is mounted, because a learner is root in the machine. */
export const lima: VmManager = {
  kind: 'lima',
  leastVersion: '2.0.0',
  leastMemory: 6,
  version: async (run) => {
    const result = await run('limactl', ['--version'])
    return result.kind === 'ended' ? findVersion(result.stdout) : undefined
  },
  state: async (run) => {
    const result = await run('limactl', ['list', '--format', '{{.Name}} {{.Status}}'])
    if (result.kind !== 'ended' || result.exitCode !== 0)
      throw environmentError('vm-call-failed', {
        call: 'limactl list',
        reason: 'stderr' in result ? result.stderr.trim() : ''
      })
    const status = new RegExp(`^${vmName} (.*)$`, 'm').exec(result.stdout)?.[1]
    return status === undefined ? 'absent' : (states[status] ?? 'broken')
  },
  diskFolder: ({ LIMA_HOME = '' }) => [LIMA_HOME, join(homedir(), '.lima')].find(existsSync) ?? homedir(),
  create: ({ memoryBytes, processors }) => [
    'limactl',
    'create',
    '--tty=false',
    `--name=${vmName}`,
    `--cpus=${Math.min(4, processors)}`,
    `--memory=${Math.min(8, Math.max(4, Math.floor(memoryBytes / 2 ** 31)))}`,
    '--disk=40',
    '--mount-none',
    '--containerd=none',
    'template:debian-13'
  ],
  prepare: [],
  // After a crash of the computer, Lima finds the remains of its processes.
  start: (state) =>
    state === 'running' ? [] : state === 'broken' ? [['limactl', 'stop', '--force', vmName], start] : [start],
  inside: (as, command) => [
    'limactl',
    'shell',
    '--workdir',
    '/tmp',
    vmName,
    ...(as === 'root' ? ['sudo', `--preserve-env=${proxyNames.join(',')}`] : []),
    ...command
  ],
  // Lima passes the proxy itself when it starts the machine, even a proxy on this computer.
  passProxy: () => ({}),
  user: [],
  stop: ['limactl', 'stop', vmName],
  remove: ['limactl', 'delete', '--force', vmName]
}
