import { mkdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { withoutLogins } from '../../common/downloads.ts'
import { environmentError } from '../../common/errors.ts'
import { codeNames } from '../../common/release.ts'
import type { RunProgram } from '../../process/run.ts'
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
    detail: withoutLogins(detail).slice(0, 400)
  })
}

/** What decides the mirror. */
export interface MirrorQuery {
  readonly runProgram: RunProgram
  readonly target: Target
  /** The URL of the mirror that the user has named. */
  readonly mirror?: string | undefined
}

/** The mirror for the controllers' packages, as far as apt knows it without the network. */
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

/** Where apt has no lists yet, it fetches them into `folder`, which needs no root. */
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

/** Lets mmdebstrap print its default sources. Without package lists it downloads and installs nothing, and it needs no root. */
const printDefaultSources = [
  '--mode=chrootless',
  '--variant=extract',
  '--skip=update',
  '--skip=check/chrootless',
  '--setup-hook=cat "$1/etc/apt/sources.list"'
]

/**
 * The mirror for the controllers' packages. Where this machine has none, it is the public one that mmdebstrap uses by default.
 * It has no sources if mmdebstrap is missing, too.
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

/** Settings below `Acquire` that decide how apt reaches a mirror: proxies, certificates, retries, how old lists may be. */
const settingNames = ['http', 'https', 'Retries', 'ForceIPv4', 'ForceIPv6', 'Check-Valid-Until', 'Check-Date']

/** Those settings and the passwords of this machine, as configuration for the apt of the build, which reads no other. */
export const readAptSettings = async (run: RunProgram): Promise<string> => {
  const settings = await runApt(run, 'apt-config', ['dump', ...settingNames.map((name) => `Acquire::${name}`)])
  return `${settings.trimEnd()}\nDir::Etc::netrc "/etc/apt/auth.conf";\nDir::Etc::netrcparts "/etc/apt/auth.conf.d";`
}
