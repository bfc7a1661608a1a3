import { remember } from '../../base/remember.ts'
import { escapeUnseen } from '../../base/text/unseen.ts'
import type { BuiltInId, ProbeId } from '../../probes/registry.ts'
import {
  addNeededSystems,
  buildServiceDetailsScript,
  buildServicesScript,
  listManagers,
  listSystems
} from '../../probes/setup/services.ts'
import { buildSetupScript, type ConfigurationFile, listPatterns, type RawSetup } from '../../probes/setup/setup.ts'
import { buildCommandsScript, buildStateScript, isState, listStates, readState } from '../../probes/setup/state.ts'
import { formatConfigLine, normalizeLines } from './lines.ts'
import { readXmlLines } from './pacemaker-lines.ts'

/**
 * A description has the setup of a controller as lines by place, without secrets. A place is the path of a
 * configuration file, a state that is in no file, or one of `places`.
 */
export type Description = Readonly<Record<string, readonly string[]>>

/** Besides files, Quorate compares the packet filter, the units that start at boot, the TCP ports and packages. */
const places = ['firewall', 'units', 'sockets', 'packages'] as const
export type Place = (typeof places)[number]

export const isPlace = (place: string): place is Place => places.some((known) => known === place)

/** The files of these probes can cause any failure, because they are about the machine. */
const ofMachine: readonly ProbeId[] = ['host']

/** A subject has the probes whose systems are described, and the shell patterns that labs name in `files`. */
export interface Subject {
  readonly probes: readonly ProbeId[]
  readonly files: readonly string[]
}

export const listSubjectPatterns = ({ probes, files }: Subject): readonly string[] => [
  ...new Set([...listPatterns([...probes, ...ofMachine]), ...files])
]

/** Builds the script that prints the setup of a controller. */
export const buildDescriptionScript = (subject: Subject): string =>
  buildSetupScript(listSubjectPatterns(subject), 'all')

/** Builds the same script without units and packages. Listing the units keeps systemd busy for half a second. */
export const buildQuickScript = (subject: Subject): string =>
  buildSetupScript(listSubjectPatterns(subject), 'files') +
  buildCommandsScript({ firewall: 'nft list ruleset', sockets: 'ss -Hltnp' }, 5)

/**
 * Builds the script that asks the systems which these probes depend on. The script is apart from
 * `buildDescriptionScript`, so that a hung system does not delay the files.
 * @param hasFailed if true, the script also looks for what is wrong with the services
 */
export const buildSystemsScript = (probes: readonly ProbeId[], hasFailed: boolean, slowness = 1): string => {
  const systems = addNeededSystems(listSystems(probes))
  return (hasFailed ? buildServicesScript(systems) : '') + buildStateScript(systems, slowness, hasFailed)
}

/**
 * Builds the script for further states, the data of services, and for a general check the files of all systems. The
 * script is apart from `buildSystemsScript`, because a recording is valid without it.
 */
export const buildDetailsScript = (subject: Subject, hasFailed: boolean, slowness = 1): string => {
  const own = listSystems(subject.probes)
  // The files of `site` are results of exercises.
  const others = listPatterns(own.filter((id) => id !== 'site')).filter(
    (path) => !listSubjectPatterns(subject).includes(path)
  )
  return [
    others.length === 0 ? '' : buildSetupScript(others, 'files'),
    hasFailed ? buildServiceDetailsScript(addNeededSystems(own)) : '',
    buildStateScript(addNeededSystems(own), slowness, hasFailed, 'details')
  ].join('')
}

/** Lists the installed packages that somebody chose. Libraries are left out, because they come with other packages. */
const packagesIn = (text: string): readonly string[] =>
  text.split('\n').flatMap((line) => {
    const name = /^installed ((?!lib|python3-|ruby-)\S+ \S+)$/.exec(line)?.[1]
    return name === undefined ? [] : [name]
  })

export const dropsPackets = (rule: string): boolean => /\b(?:drop|reject)\b/i.test(rule)

/** Leaves out the lines that only begin or end a table or a chain, which would fill a difference before any rule. */
const rulesIn = (text: string): readonly string[] =>
  normalizeLines(text.replace(/ packets \d+ bytes \d+/g, '')).filter(
    (line) => !/(?:^|: )\}$|\{$| policy accept;$/.test(line)
  )

const unitsIn = (text: string): readonly string[] =>
  text.split('\n').flatMap((line) => /^\S+\.\S+ +\S+/.exec(line)?.[0].replace(/ +/, ' ') ?? [])

/** Lists the addresses in use with their program. Ports from 32768 on are random, and sshd starts on demand. */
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

/** A line of a state, such as a grant with many privileges, is cut at this length. */
const maxStateLine = 400

const readers: Readonly<Record<Place, (text: string) => readonly string[]>> = {
  firewall: rulesIn,
  units: unitsIn,
  sockets: socketsIn,
  packages: packagesIn
}

/** Reads the output of `buildDescriptionScript` and `buildSystemsScript`. Other lines are skipped. */
export const readDescription = (raw: RawSetup, withoutSecrets: (text: string) => string): Description =>
  Object.fromEntries(
    raw.flatMap(([word = '', first = '', about = '', content = '']): readonly [string, readonly string[]][] => {
      if (word === 'file')
        return [[first, [...(about ? [`(${about})`] : []), ...linesIn(first, withoutSecrets(content))]]]
      const state = isState(word) ? readState(word, first) : undefined
      if (state !== undefined)
        return [[word, state.map((line) => escapeUnseen(withoutSecrets(line)).slice(0, maxStateLine))]]
      return isPlace(word) ? [[word, readers[word](first)]] : []
    })
  )

const compilePattern = remember(
  (pattern: string): RegExp => new RegExp(`^${RegExp.escape(pattern).replaceAll('\\*', '[^/]*')}$`),
  String
)

export const matchesPattern = (patterns: readonly string[], path: string): boolean =>
  patterns.some((pattern) => compilePattern(pattern).test(path))

export const isFileOf = (probes: readonly ProbeId[], path: string): boolean =>
  matchesPattern(listPatterns(probes), path)

/** Makes a test for the places that may explain a failure of some systems. @param used adds what they need */
export const createPlaceFilter =
  (systems: readonly BuiltInId[], filesOfLab: readonly string[] = [], used = addNeededSystems(systems)) =>
  (place: string): boolean =>
    isState(place)
      ? // Only the brokers use their cookie. Their clients do not notice it.
        listStates(place === 'cookie' ? systems : used).includes(place)
      : !place.startsWith('/') ||
        matchesPattern(filesOfLab, place) ||
        isFileOf([...systems, ...listManagers(systems), ...ofMachine], place)

/** Lists the files in the output of `buildDescriptionScript`. */
export const listFiles = (raw: RawSetup, withoutSecrets: (text: string) => string): readonly ConfigurationFile[] =>
  raw.flatMap(([word, path = '', , text = '']) => (word === 'file' ? { path, text: withoutSecrets(text) } : []))
