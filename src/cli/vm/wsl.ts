import { existsSync, readFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { isLocalProxy, readProxy } from '../../base/downloads.ts'
import type { RunProgram } from '../../base/programs/run.ts'
import { decodeText } from '../../base/text/decode.ts'
import { findVersion, type VmManager, vmName } from './vm.ts'

const user = 'student'

/** The limit is in milliseconds. If WSL is not installed, the program that stands in for WSL waits for a key. */
const answerLimit = 30_000

/** The result is undefined after a failure. Old versions ignore `WSL_UTF8`, and answer in UTF-16. */
const ask = async (run: RunProgram, ...args: readonly string[]): Promise<string | undefined> => {
  const result = await run('wsl.exe', args, { environment: { WSL_UTF8: '1' }, limit: answerLimit })
  return result.kind === 'ended' && result.exitCode === 0 ? result.stdout.replaceAll('\0', '') : undefined
}

const inside: VmManager['inside'] = (as, command) => [
  'wsl.exe',
  ...['--distribution', vmName, '--user', as === 'root' ? 'root' : user, '--cd', '/tmp', '--exec'],
  ...command
]

const stop = ['wsl.exe', '--terminate', vmName] as const

/** `quorate serve` runs for as long as the controllers do. */
const whileQuorateRuns = 'while sleep 20; pgrep -f "node .*quorat[e]" >/dev/null; do :; done'

/**
 * WSL stops a distribution 15 seconds after the last program that Windows has started in it. The wsl.exe in the PATH
 * only starts the wsl.exe in Program Files, which would open a window. Closing that window would stop the controllers.
 */
const keepRunning: VmManager['keepRunning'] = ({ ProgramFiles = '' }) => {
  const keeper = ['flock', '--nonblock', '/run/quorate-keeper', 'sh', '-c', whileQuorateRuns]
  const [starter, ...args] = inside('root', keeper)
  const program = join(ProgramFiles, 'WSL', 'wsl.exe')
  return [ProgramFiles !== '' && existsSync(program) ? program : starter, ...args]
}

/** Only with this setting does WSL share the loopback address of Windows. Notepad may write the file in UTF-16. */
const isMirrored = ({ USERPROFILE = homedir() }: NodeJS.ProcessEnv): boolean => {
  const file = join(USERPROFILE, '.wslconfig')
  const text = existsSync(file) ? decodeText(readFileSync(file)).text : ''
  return /^\s*networkingMode\s*=\s*mirrored/im.test(text)
}

/** WSL copies the variables that `WSLENV` names, so their values are in no call that is shown. */
const passProxy: VmManager['passProxy'] = (environment) => {
  if (isLocalProxy(environment) && !isMirrored(environment)) return undefined
  const names = Object.keys(readProxy(environment)).map((name) => `${name}/u`)
  return names.length === 0 ? {} : { WSLENV: [environment['WSLENV'], ...names].filter(Boolean).join(':') }
}

/** Programs of Windows are of no use in the machine, and each look into their folders is slow. */
const settings = '[boot]\\nsystemd=true\\n[interop]\\nappendWindowsPath=false\\n'

/** WSL 2 is for Windows. The machine is a copy of Debian's own distribution, beside the user's distributions. */
export const wsl: VmManager = {
  kind: 'wsl',
  // The kernel of earlier versions cannot filter ARP or whole frames, which some experiments do.
  leastVersion: '2.5.7',
  leastMemory: 4,
  version: async (run) => findVersion((await ask(run, '--version')) ?? ''),
  // Without any distribution, the list fails. A stopped distribution starts with its first command.
  state: async (run) => ((await ask(run, '--list', '--quiet'))?.split(/\s+/).includes(vmName) ? 'running' : 'absent'),
  diskFolder: ({ LOCALAPPDATA }) => LOCALAPPDATA || homedir(),
  create: () => ['wsl.exe', '--install', 'Debian', '--name', vmName, '--version', '2', '--no-launch'],
  prepare: [inside('root', ['sh', '-c', `printf "${settings}" >/etc/wsl.conf`]), stop],
  start: () => [],
  inside,
  passProxy,
  user: [user],
  keepRunning,
  stop,
  remove: ['wsl.exe', '--unregister', vmName]
}
