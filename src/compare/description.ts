import type { BuiltInId, ProbeId } from '../probe/registry.ts'
import {
  buildServiceDetailsScript,
  buildServicesScript,
  listManagers,
  listSystems,
  withNeeded
} from '../probe/setup/services.ts'
import { buildSetupScript, type ConfigurationFile, listPatterns, type RawSetup } from '../probe/setup/setup.ts'
import { buildCommandsScript, buildStateScript, isState, listStates, readState } from '../probe/setup/state.ts'
import { withUnseen } from '../text/unseen.ts'
import { formatConfigLine, normalizeLines } from './lines.ts'
import { readXmlLines } from './pacemaker-lines.ts'

/**
 * The setup of a controller, as lines by place: configuration files by their path, state that is in no file, and `places`.
 * Secrets are replaced.
 */
export type Description = Readonly<Record<string, readonly string[]>>

/** Things that are compared besides files: rules of the packet filter, units that start at boot, TCP ports in use, packages. */
const places = ['firewall', 'units', 'sockets', 'packages'] as const
export type Place = (typeof places)[number]

export const isPlace = (place: string): place is Place => places.some((known) => known === place)

/** Probes whose files can be the cause of any failure, because they are about the machine. */
const ofMachine: readonly ProbeId[] = ['host']

/** The probes whose systems are described, and the shell patterns that labs name in `files`. */
export interface Subject {
  readonly probes: readonly ProbeId[]
  readonly files: readonly string[]
}

export const listSubjectPatterns = ({ probes, files }: Subject): readonly string[] => [
  ...new Set([...listPatterns([...probes, ...ofMachine]), ...files])
]

/** Shell text that prints the setup of a controller. */
export const buildDescriptionScript = (subject: Subject): string =>
  buildSetupScript(listSubjectPatterns(subject), 'all')

/** The same without units and packages. Listing the units keeps systemd busy for half a second. */
export const buildQuickScript = (subject: Subject): string =>
  buildSetupScript(listSubjectPatterns(subject), 'files') +
  buildCommandsScript({ firewall: 'nft list ruleset', sockets: 'ss -Hltnp' }, 5)

/**
 * Shell text that asks the systems which these probes depend on. It is apart from `descriptionScript`, so that a system that
 * hangs does not delay the files.
 * @param hasFailed also look for what is wrong with their services
 */
export const buildSystemsScript = (probes: readonly ProbeId[], hasFailed: boolean, slowness = 1): string => {
  const systems = withNeeded(listSystems(probes))
  return (hasFailed ? buildServicesScript(systems) : '') + buildStateScript(systems, slowness, hasFailed)
}

/**
 * Shell text for the rest: further states, the data of services, and for a general check the files of all systems. It is apart from
 * `systemsScript`, because a recording is valid without it.
 */
export const buildDetailsScript = (subject: Subject, hasFailed: boolean, slowness = 1): string => {
  const own = listSystems(subject.probes)
  // The files of `site` are results of exercises.
  const others = listPatterns(own.filter((id) => id !== 'site')).filter(
    (path) => !listSubjectPatterns(subject).includes(path)
  )
  return [
    others.length === 0 ? '' : buildSetupScript(others, 'files'),
    hasFailed ? buildServiceDetailsScript(withNeeded(own)) : '',
    buildStateScript(withNeeded(own), slowness, hasFailed, 'details')
  ].join('')
}

/** Installed packages that somebody chose: libraries come with them. */
const packagesIn = (text: string): readonly string[] =>
  text.split('\n').flatMap((line) => {
    const name = /^installed ((?!lib|python3-|ruby-)\S+ \S+)$/.exec(line)?.[1]
    return name === undefined ? [] : [name]
  })

export const dropsPackets = (rule: string): boolean => /\b(?:drop|reject)\b/i.test(rule)

/** Without the lines that only begin or end a table or a chain: they would fill a difference before its first rule. */
const rulesIn = (text: string): readonly string[] =>
  normalizeLines(text.replace(/ packets \d+ bytes \d+/g, '')).filter(
    (line) => !/(?:^|: )\}$|\{$| policy accept;$/.test(line)
  )

const unitsIn = (text: string): readonly string[] =>
  text.split('\n').flatMap((line) => /^\S+\.\S+ +\S+/.exec(line)?.[0].replace(/ +/, ' ') ?? [])

/** Addresses in use with their program. Ports from 32768 on are drawn anew at each start, and sshd starts on demand. */
const socketsIn = (text: string): readonly string[] =>
  text.split('\n').flatMap((line) => {
    const { address, port, program } =
      /^LISTEN +\d+ +\d+ +(?<address>\S+):(?<port>\d+) .*?(?:\(\("(?<program>[^"]+)"|$)/.exec(line)?.groups ?? {}
    return port === undefined || port === '22' || Number(port) >= 32_768
      ? []
      : [`${address}:${port} ${program ?? ''}`.trimEnd()]
  })

const linesIn = (path: string, text: string): readonly string[] =>
  readXmlLines(path, text)?.map(formatConfigLine) ?? normalizeLines(text)

/** The longest line of a state, such as a grant with many privileges. */
const maxStateLine = 400

const readers: Readonly<Record<Place, (text: string) => readonly string[]>> = {
  firewall: rulesIn,
  units: unitsIn,
  sockets: socketsIn,
  packages: packagesIn
}

/**
 * Reads the output of `descriptionScript` and `systemsScript`. Other lines are skipped.
 * @param withoutSecrets replaces secrets in the text of a file
 */
export const readDescription = (raw: RawSetup, withoutSecrets: (text: string) => string): Description =>
  Object.fromEntries(
    raw.flatMap(([word = '', first = '', about = '', content = '']): readonly [string, readonly string[]][] => {
      if (word === 'file')
        return [[first, [...(about ? [`(${about})`] : []), ...linesIn(first, withoutSecrets(content))]]]
      const state = isState(word) ? readState(word, first) : undefined
      if (state !== undefined)
        return [[word, state.map((line) => withUnseen(withoutSecrets(line)).slice(0, maxStateLine))]]
      return isPlace(word) ? [[word, readers[word](first)]] : []
    })
  )

export const matchesPattern = (patterns: readonly string[], path: string): boolean =>
  patterns.some((pattern) => new RegExp(`^${RegExp.escape(pattern).replaceAll('\\*', '[^/]*')}$`).test(path))

/** Whether a path is one of the configuration files of some probes. */
export const isFileOf = (probes: readonly ProbeId[], path: string): boolean =>
  matchesPattern(listPatterns(probes), path)

/** Whether a place in a description may explain a failure of these systems. @param used they and all that they need */
export const createPlaceFilter =
  (systems: readonly BuiltInId[], filesOfLab: readonly string[] = [], used = withNeeded(systems)) =>
  (place: string): boolean =>
    isState(place)
      ? // Only the brokers use their cookie. Their clients do not notice it.
        listStates(place === 'cookie' ? systems : used).includes(place)
      : !place.startsWith('/') ||
        matchesPattern(filesOfLab, place) ||
        isFileOf([...systems, ...listManagers(systems), ...ofMachine], place)

/** The files in the output of `descriptionScript`. */
export const listFiles = (raw: RawSetup, withoutSecrets: (text: string) => string): readonly ConfigurationFile[] =>
  raw.flatMap(([word, path = '', , text = '']) => (word === 'file' ? { path, text: withoutSecrets(text) } : []))
