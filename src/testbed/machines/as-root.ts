// For a user who is not root, this module runs the root part of the setup in one call of sudo, with one password
// prompt.

import { userInfo } from 'node:os'
import { passMirror, readProxy } from '../../base/downloads.ts'
import { environmentError, Interrupted } from '../../base/errors.ts'
import { quoteCommand, runInForeground } from '../../base/programs/foreground.ts'
import { runProgram } from '../../base/programs/run.ts'
import type { DoctorFinding } from '../../engines/engine.ts'
import type { EngineKind } from '../../engines/engines.ts'
import { createHost } from '../../engines/host.ts'
import type { Locale } from '../../i18n/messages.ts'
import { findDebianRelease } from './release.ts'
import type { TestbedContext } from './session.ts'

export interface RootRequest extends Pick<TestbedContext, 'program' | 'home' | 'courseFolder'> {
  readonly engine: EngineKind
  readonly findings: readonly DoctorFinding[]
  readonly locale: Locale
  /** The value is true if there is a terminal at which to ask for a password. */
  readonly canAsk: boolean
}

/** sudo and su clear the environment. The option only names the proxy's variables, as values may hold a password. */
export const buildProxyOption = (option: '--preserve-env' | '--whitelist-environment'): readonly string[] => {
  const names = Object.keys(readProxy(process.env))
  return names.length === 0 ? [] : [`${option}=${names.join(',')}`]
}

/**
 * Runs `doctor --fix` as root, and lets this user use the engine.
 * @param show gets the call before it is made
 * @throws environment error `root-needed`, with the call for an administrator
 */
export const fixAsRoot = async (request: RootRequest, show: (call: string) => void): Promise<void> => {
  const { program, engine, findings, locale, canAsk } = request
  // Root has to install the programs of the same provider.
  const { VAGRANT_DEFAULT_PROVIDER: provider } = process.env
  const ofVagrant = provider ? [`VAGRANT_DEFAULT_PROVIDER=${provider}`] : []
  // Root would leave files in the clone that the user cannot remove.
  const node = ['env', 'NODE_DISABLE_COMPILE_CACHE=1', ...passMirror(process.env), ...ofVagrant, process.execPath]
  const fix = [...node, program, 'doctor', '--fix', '--yes', '--engine', engine, '--lang', locale]
  const mayNotBuild = findings.some(({ id }) => id === 'lxd.builder')
  const image = mayNotBuild ? ['--image', String(await findDebianRelease(request))] : []
  const words = [...fix, '--user', userInfo().username, ...image]
  const command = quoteCommand(words)
  // Debian installs no sudo where root was given a password.
  const hasSudo = (await createHost(runProgram).findProgram('sudo')) !== undefined
  if (!hasSudo && !canAsk) throw environmentError('root-needed', { command })
  const [file, args] = hasSudo
    ? ['sudo', [...(canAsk ? [] : ['-n']), ...buildProxyOption('--preserve-env'), ...words]]
    : ['su', ['--login', ...buildProxyOption('--whitelist-environment'), '-c', command]]
  show(quoteCommand([file, ...args]))
  const exitCode = await runInForeground(file, args, { isAside: true })
  if (exitCode === 130) throw new Interrupted()
  if (exitCode !== 0) throw environmentError('root-needed', { command })
}
