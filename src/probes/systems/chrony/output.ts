import { isContainerNoise } from '../../debian/journal.ts'
import { readStat } from '../../debian/processes.ts'
import { type SectionOutput, splitLines } from '../../probe.ts'
import { type ChronyConfiguration, leavesClockAlone } from './configuration.ts'
import type { clockWords, localWords } from './facts.ts'

export const classifyLocal = ({ local }: ChronyConfiguration): (typeof localWords)[number] => {
  if (local === undefined) return 'absent'
  return local.orphan ? 'orphan' : 'alone'
}

export const classifyClock = (
  options: readonly string[],
  container: boolean,
  running: boolean
): (typeof clockWords)[number] => {
  if (leavesClockAlone(options)) return container ? 'watched' : 'neglected'
  // A running chronyd was allowed to set the clock, even in a container.
  return container && !running ? 'forbidden' : 'steered'
}

/** Finds the arguments with which the unit starts chronyd. The environment file overrides `Environment=`. */
export const readStartOptions = (
  properties: ReadonlyMap<string, string>,
  inFile: string | undefined
): readonly string[] => {
  // systemd shows no command of a masked unit. Debian's unit takes the options of the file.
  if (properties.get('UnitFileState')?.startsWith('masked')) return inFile?.match(/\S+/g) ?? []
  const command = /argv\[\]=(?<words>[^;]*)/.exec(properties.get('ExecStart') ?? '')?.groups?.['words'] ?? ''
  const readsFile = (properties.get('EnvironmentFiles') ?? '').includes('/etc/default/chrony')
  const inUnit = /DAEMON_OPTS=(?<value>[^"]*)/.exec(properties.get('Environment') ?? '')?.groups?.['value']
  const value = (readsFile ? inFile : undefined) ?? inUnit ?? ''
  const words = command.trim().split(/\s+/).slice(1).join(' ')
  return words
    .replace(/\$\{?DAEMON_OPTS\}?/g, () => value)
    .split(/\s+/)
    .filter((word) => word !== '')
}

/** Tells whether `-x` is in another line of the file, or in an environment that the file overrides. */
export const isOptionElsewhere = (file: string, environment: string): boolean =>
  [...splitLines(file).filter((line) => !/^\s*#/.test(line)), environment].some((text) =>
    /(?:^|[\s"'=])-\w*x\b/.test(text)
  )

export const readChanges = ({ output, exitCode }: SectionOutput) => {
  const now = readStat(/^now (?<stat>.*)$/m.exec(output)?.groups?.['stat'] ?? '')?.startedAt
  const clock = Number(/^clock (?<seconds>\d+\.\d+)$/m.exec(output)?.groups?.['seconds'] ?? Number.NaN)
  if (exitCode !== 0 || now === undefined || !Number.isFinite(clock)) return undefined
  const newest = (kind: string): number =>
    Math.max(
      0,
      ...[...output.matchAll(new RegExp(`^${kind} (\\d+\\.\\d+) `, 'gm'))].map(([, seconds]) => Number(seconds))
    )
  return { now, clock, files: newest('changed'), sources: newest('source') }
}

/** Lists the errors in the journal since the last start. Some errors lack the prefix `Fatal error`. */
const errorsIn = (journal: string): readonly string[] =>
  splitLines(journal.slice(Math.max(0, journal.lastIndexOf('Starting '))))
    .filter(
      (line) => /^Fatal error : |failed : |^Could not |not permitted|denied/.test(line) && !isContainerNoise(line)
    )
    .map((line) => line.replace(/^Fatal error : /, '').slice(0, 200))

export const findFirstChronyError = (journal: string): string | undefined => errorsIn(journal)[0]

export const findLastError = (journal: string): string | undefined => errorsIn(journal).at(-1)
