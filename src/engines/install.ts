import { mkdir, mkdtempDisposable, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { findNamedMirror, hideLogins } from '../base/downloads.ts'
import { environmentError } from '../base/errors.ts'
import type { Job } from '../base/job.ts'
import type { ProgramResult } from '../base/programs/run.ts'
import type { Host } from './host.ts'
import { countLogLine, getDoneFraction, noPackages } from './image/progress.ts'
import { createMirror } from './image/sources.ts'

/** apt asks no questions, keeps the files that an administrator has edited, and waits five minutes for another apt. */
const aptOptions = [
  '--yes',
  '--no-install-recommends',
  '-o',
  'DPkg::Lock::Timeout=300',
  '-o',
  'Dpkg::Options::=--force-confold'
]
const aptEnvironment = { DEBIAN_FRONTEND: 'noninteractive', LC_ALL: 'C.UTF-8' }

/** Finds the packages of the programs that are missing. @param programs programs with their packages in Debian */
export const findMissingPackages = async (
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

/** Returns the sources of this machine's own release on the named mirror. A mirror of Debian serves no other system. */
const sourcesOnMirror = async (host: Host): Promise<readonly string[] | undefined> => {
  const mirror = findNamedMirror(host.environment)
  const system = (await host.readText('/etc/os-release')) ?? ''
  const isRelease = /^ID=debian$/m.test(system) && /^VERSION_ID=/m.test(system)
  const codeName = /^VERSION_CODENAME=(\w+)$/m.exec(system)?.[1]
  return mirror !== undefined && isRelease && codeName ? createMirror(mirror, codeName).sources : undefined
}

/** Calls `use` with options that give apt other sources. This machine's sources and package lists stay unchanged. */
const withSources = async <T>(
  sources: readonly string[],
  use: (options: readonly string[]) => Promise<T>
): Promise<T> => {
  await using temporary = await mkdtempDisposable(join(tmpdir(), 'quorate-apt-'))
  await mkdir(join(temporary.path, 'lists', 'partial'), { recursive: true })
  await writeFile(join(temporary.path, 'sources.list'), `${sources.join('\n')}\n`)
  const paths = { 'Etc::SourceList': 'sources.list', 'Etc::SourceParts': 'none', 'State::Lists': 'lists' }
  const settings = Object.entries(paths).map(([name, path]) => `Dir::${name}=${join(temporary.path, path)}`)
  return await use([...settings, 'Dir::Cache::pkgcache=', 'Dir::Cache::srcpkgcache='].flatMap((line) => ['-o', line]))
}

const hasSucceeded = (result: ProgramResult): boolean => result.kind === 'ended' && result.exitCode === 0

/** Installs packages with apt. @throws environment errors with its complaint */
export const installPackages = async (host: Host, packages: readonly string[], job: Job): Promise<void> => {
  let count = noPackages
  const apt = (...args: string[]) =>
    host.runProgram('apt-get', args, {
      environment: aptEnvironment,
      signal: job.signal,
      onLine: (line) => {
        count = countLogLine(count, line)
        job.report({ step: 'install-packages', done: getDoneFraction(count) })
      }
    })
  if ((await host.findProgram('apt-get')) === undefined)
    throw environmentError('no-package-manager', { packages: packages.join(' ') })
  job.report({ step: 'install-packages', done: 0 })
  const install = (options: readonly string[] = []) => apt('install', ...aptOptions, ...options, ...packages)
  const updateAndInstall = async (options: readonly string[] = []): Promise<ProgramResult> => {
    const updated = await apt('update', '-o', 'APT::Update::Error-Mode=any', ...options)
    const installed = await install(options)
    // Without lists, apt says only that it does not know the packages.
    return hasSucceeded(installed) || hasSucceeded(updated) ? installed : updated
  }
  const sources = await sourcesOnMirror(host)
  if (sources === undefined && hasSucceeded(await install())) return
  // This machine's lists of packages may be missing, or too old for its mirror.
  const result = await (sources === undefined ? updateAndInstall() : withSources(sources, updateAndInstall))
  if (hasSucceeded(result)) return
  const complaint = result.kind === 'ended' ? hideLogins(result.stderr) : result.kind
  // The first download that failed explains the later errors.
  const cause = /^E: Failed to fetch .*/m.exec(complaint)?.[0] ?? complaint.trim().split('\n').slice(-3).join('; ')
  const detail = cause.slice(0, 400)
  throw environmentError('packages-not-installed', { packages: packages.join(' '), detail })
}
