import { mkdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { hideLogins } from '../../base/downloads.ts'
import { environmentError } from '../../base/errors.ts'
import type { RunProgram } from '../../base/programs/run.ts'
import { codeNames } from '../../base/release.ts'
import type { Target } from './recipe.ts'
import { chooseMirror, createMirror, type Mirror, sourcesQueries } from './sources.ts'

/** Runs a program of apt. @returns its output @throws environment error `apt-failed` with its complaint */
const runApt = async (
  run: RunProgram,
  program: string,
  args: readonly string[],
  signal?: AbortSignal
): Promise<string> => {
  const result = await run(program, args, {
    environment: { LC_ALL: 'C.UTF-8' },
    ...(signal === undefined ? {} : { signal })
  })
  if (result.kind === 'ended' && result.exitCode === 0) return result.stdout
  const detail = result.kind === 'ended' ? result.stderr.trim().split('\n').slice(0, 3).join('; ') : result.kind
  throw environmentError('apt-failed', {
    command: `${program} ${args[0] ?? ''}`,
    detail: hideLogins(detail).slice(0, 400)
  })
}

/** These values decide the mirror. */
export interface MirrorQuery {
  readonly runProgram: RunProgram
  readonly target: Target
  /** The user has named the mirror with this URL. */
  readonly mirror?: string | undefined
}

/** Finds the mirror for the controllers' packages, as far as apt knows the mirror without the network. */
export const findMirror = async (
  { runProgram: run, target, mirror }: MirrorQuery,
  options: readonly string[] = []
): Promise<Mirror> => {
  if (mirror !== undefined) return createMirror(mirror, codeNames[target.release])
  const [fetched, configured] = await Promise.all([
    runApt(run, 'apt-get', [...sourcesQueries.fetched, ...options]),
    runApt(run, 'apt-get', [...sourcesQueries.configured, ...options])
  ])
  return chooseMirror({ fetched, configured }, target)
}

/** If apt has no lists yet, the lists are fetched into `folder`, which needs no root. */
const findMirrorWithLists = async (query: MirrorQuery, folder: string, signal: AbortSignal): Promise<Mirror> => {
  const mirror = await findMirror(query)
  if (mirror.kind !== 'unknown') return mirror
  const lists = join(folder, 'apt')
  await mkdir(join(lists, 'partial'), { recursive: true })
  const options = ['-o', `Dir::State::Lists=${lists}`, '-o', `Dir::Cache=${lists}`, '-o', 'APT::Sandbox::User=root']
  try {
    await runApt(query.runProgram, 'apt-get', ['update', '-o', 'APT::Update::Error-Mode=any', ...options], signal)
    return await findMirror(query, options)
  } finally {
    await rm(lists, { recursive: true, force: true })
  }
}

/** These options let mmdebstrap print its default sources. It downloads and installs nothing, and needs no root. */
const printDefaultSources = [
  '--mode=chrootless',
  '--variant=extract',
  '--skip=update',
  '--skip=check/chrootless',
  '--setup-hook=cat "$1/etc/apt/sources.list"'
]

/**
 * Finds the mirror for the controllers' packages. If this machine has no mirror, the result is the public default
 * of mmdebstrap. The result has no sources if mmdebstrap is missing too.
 */
export const fetchMirror = async (query: MirrorQuery, folder: string, signal: AbortSignal): Promise<Mirror> => {
  const mirror = await findMirrorWithLists(query, folder, signal)
  if (mirror.sources.length > 0) return mirror
  const codeName = codeNames[query.target.release]
  const result = await query.runProgram('mmdebstrap', [...printDefaultSources, codeName, '/dev/null'], { signal })
  // mmdebstrap writes the output of its hooks into its log.
  const url = result.kind === 'ended' ? /^deb (?:\[.*\] )?(\S+) /m.exec(result.stderr)?.[1] : undefined
  return url === undefined ? mirror : { ...createMirror(url, codeName), kind: 'public' }
}

/** These settings below `Acquire` decide how apt reaches a mirror: proxies, certificates, retries, the age of lists. */
const settingNames = ['http', 'https', 'Retries', 'ForceIPv4', 'ForceIPv6', 'Check-Valid-Until', 'Check-Date']

/** Passes these settings and this machine's passwords to the apt of the build, which reads no other configuration. */
export const readAptSettings = async (run: RunProgram): Promise<string> => {
  const settings = await runApt(run, 'apt-config', ['dump', ...settingNames.map((name) => `Acquire::${name}`)])
  return `${settings.trimEnd()}\nDir::Etc::netrc "/etc/apt/auth.conf";\nDir::Etc::netrcparts "/etc/apt/auth.conf.d";`
}
