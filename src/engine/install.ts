import { environmentError } from '../errors.ts'
import type { Job } from '../job.ts'
import type { Host } from './host.ts'
import { countedFraction, countedLine, noPackages } from './image/progress.ts'

/** No questions, no changes to files that an administrator has edited, and up to five minutes for another apt to finish. */
const aptOptions = [
  '--yes',
  '--no-install-recommends',
  '-o',
  'DPkg::Lock::Timeout=300',
  '-o',
  'Dpkg::Options::=--force-confold'
]
const aptEnvironment = { DEBIAN_FRONTEND: 'noninteractive', LC_ALL: 'C.UTF-8' }

/** The packages of the programs that are missing. @param programs programs with their packages in Debian */
export const missingPackages = async (
  host: Host,
  programs: Readonly<Record<string, string>>
): Promise<readonly string[]> => {
  const found = await Promise.all(
    Object.entries(programs).map(async ([program, name]) =>
      (await host.findProgram(program)) === undefined ? [name] : []
    )
  )
  return [...new Set(found.flat())]
}

/** Installs packages with apt. @throws environment errors with its complaint */
export const installPackages = async (host: Host, packages: readonly string[], job: Job): Promise<void> => {
  let count = noPackages
  const apt = (...args: string[]) =>
    host.runProgram('apt-get', args, {
      environment: aptEnvironment,
      signal: job.signal,
      onLine: (line) => {
        count = countedLine(count, line)
        job.report({ step: 'install-packages', done: countedFraction(count) })
      }
    })
  if ((await host.findProgram('apt-get')) === undefined)
    throw environmentError('no-package-manager', { packages: packages.join(' ') })
  job.report({ step: 'install-packages', done: 0 })
  const install = () => apt('install', ...aptOptions, ...packages)
  const first = await install()
  if (first.kind === 'ended' && first.exitCode === 0) return
  // The lists of packages may be missing, or too old for the mirror.
  await apt('update')
  const second = await install()
  if (second.kind === 'ended' && second.exitCode === 0) return
  const detail =
    second.kind === 'ended' ? second.stderr.trim().split('\n').slice(-3).join('; ').slice(0, 400) : second.kind
  throw environmentError('packages-not-installed', { packages: packages.join(' '), detail })
}
