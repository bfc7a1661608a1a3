import { type ProbeSection, type SectionOutput, splitLines } from '../../probe.ts'
import { joinWords, quoteFiles, script } from '../../shell.ts'

export const loginResults = [
  'answered',
  'no-socket',
  'silent',
  'access-denied',
  'too-many-connections',
  'client-options',
  'failed'
] as const
export type LoginResult = (typeof loginResults)[number]

/** `wsrep_cluster_status` has these values. */
export const clusterWords = ['Primary', 'non-Primary', 'Disconnected'] as const

/** `wsrep_local_state_comment` has these values. The variants of `Joining` count as one value. */
export const stateWords = ['Initialized', 'Joining', 'Joined', 'Synced', 'Donor/Desynced', 'Disconnected'] as const

const asTable = '--connect-timeout=1 -N -B'

/** Builds shell text that asks for status variables, for `readGaleraStatus`. `limit` is a command such as `timeout`. */
export const queryGaleraStatus = (names: readonly string[], limit: string): string =>
  `client='mariadb --skip-ssl'; command -v mariadb >/dev/null || client=mysql
HOME=/root ${limit} $client ${asTable} -e 'SHOW GLOBAL STATUS WHERE Variable_name IN ("${names.join('", "')}"); SHOW GLOBAL VARIABLES WHERE Variable_name IN ("version", "wsrep_on", "wsrep_sst_method")'`

/** This section calls the client once, as root over the socket. */
export const statusSection: ProbeSection = {
  before: 'export HOME=/root',
  find: script('systems/galera/find-client.sh'),
  command: joinWords(`timeout 2 $found ${asTable} -e`, quoteFiles('systems/galera/status.sql')),
  excerpt: (output) =>
    splitLines(output)
      .filter((line) => !/^(?:database|account|wsrep_provider_options)\t/.test(line))
      .join('\n')
}

export interface GaleraStatus {
  readonly word: LoginResult
  readonly values: ReadonlyMap<string, string>
  /** The lists are undefined if the server could not read its tables. */
  readonly databases: readonly string[] | undefined
  readonly accounts: readonly string[] | undefined
}

const signs: readonly (readonly [RegExp, LoginResult])[] = [
  [/^ERROR 1040\b|^ERROR 1203\b|^ERROR 1226\b|too many connections/im, 'too-many-connections'],
  [/^ERROR (?:1045|1698|1524)\b|access denied/im, 'access-denied'],
  [/^ERROR 2013\b|reading initial communication packet/im, 'silent'],
  [/^ERROR 200[23]\b.*\((?:2|111|"Connection refused"|"No such file or directory")\)/im, 'no-socket'],
  [/^no server behind mariadb\.socket$/m, 'no-socket'],
  [/unknown (?:variable|option)|^error: /im, 'client-options']
]

const systemDatabases = ['information_schema', 'mysql', 'performance_schema', 'sys']

/**
 * Reads the output of `statusSection`. If a name appears twice, the output cannot come from one server, and is
 * rejected.
 */
export const readGaleraStatus = ({ output, exitCode }: SectionOutput): GaleraStatus => {
  const none = { values: new Map(), databases: undefined, accounts: undefined }
  if (exitCode === 124 || exitCode === 137) return { word: 'silent', ...none }
  const rows = splitLines(output).flatMap((line) => {
    const at = line.indexOf('\t')
    return at < 1 ? [] : [[line.slice(0, at).toLowerCase(), line.slice(at + 1)] as const]
  })
  const all = (kind: string) => rows.flatMap(([name, value]) => (name === kind ? [value] : []))
  const single = rows.filter(([name]) => name !== 'database' && name !== 'account')
  const values = new Map(single)
  // These variables come last, so with them the output is complete.
  const complete = values.size === single.length && values.has('wsrep_sst_method') && values.has('version')
  if (!complete) {
    const word = exitCode === 0 ? 'failed' : (signs.find(([sign]) => sign.test(output))?.[1] ?? 'failed')
    return { word, ...none }
  }
  if (exitCode !== 0) return { word: 'answered', values, databases: undefined, accounts: undefined }
  return {
    word: 'answered',
    values,
    databases: all('database').filter((name) => !systemDatabases.includes(name)),
    accounts: all('account')
  }
}

/** Finds the value of an option in `wsrep_provider_options`, such as `pc.ignore_quorum = false; …`. */
export const findProviderOption = (text: string | undefined, name: string): string | undefined =>
  (text ?? '')
    .split(';')
    .map((part) => part.split('='))
    .find(([key]) => key?.trim() === name)?.[1]
    ?.trim()

const on = ['ON', '1', 'TRUE', 'YES']
const off = ['OFF', '0', 'FALSE', 'NO']

/** Parses a boolean variable. The result is undefined if the text is no boolean. */
export const isOn = (text: string | undefined): boolean | undefined => {
  const word = text?.toUpperCase()
  if (word === undefined) return undefined
  return on.includes(word) ? true : off.includes(word) ? false : undefined
}

/** Galera gives 2^64 - 1 for an unknown number. */
const maxNumber = Number.MAX_SAFE_INTEGER

export const readValues = (values: ReadonlyMap<string, string>) => ({
  text: (name: string): string | undefined => {
    const value = values.get(name)
    return value === undefined || value === '' || value === 'NULL' ? undefined : value.slice(0, 8000)
  },
  flag: (name: string): boolean | undefined => isOn(values.get(name)),
  number: (name: string): number | undefined => {
    const text = values.get(name) ?? ''
    const value = /^-?\d{1,20}(?:\.\d{1,10})?(?:e[-+]?\d{1,3})?$/.test(text) ? Number(text) : Number.NaN
    return Number.isFinite(value) && value <= maxNumber ? value : undefined
  }
})

/** Variants such as `Joining: receiving State Transfer` count as `Joining`. */
export const readState = (text: string | undefined) =>
  stateWords.find((word) => word === text || (word === 'Joining' && text?.startsWith('Joining:') === true))
