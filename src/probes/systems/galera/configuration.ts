import { maskServerOptions } from '../../../base/secrets/formats.ts'
import { findNearest } from '../../../base/text/nearest.ts'
import { type NodeName, nodeNames, type Topology } from '../../../base/topology.ts'
import { type ProbeSection, type SectionOutput, splitLines, timedOut } from '../../probe.ts'
import { joinWords, script } from '../../shell.ts'

/** Facts are made of these options. The values of other options are masked, because they may be passwords. */
export const options = [
  'wsrep_on',
  'wsrep_provider',
  'wsrep_provider_options',
  'wsrep_cluster_name',
  'wsrep_cluster_address',
  'wsrep_node_name',
  'wsrep_node_address',
  'wsrep_sst_method',
  'bind_address',
  'skip_networking',
  'log_error',
  'binlog_format',
  'default_storage_engine',
  'innodb_autoinc_lock_mode',
  'innodb_flush_log_at_trx_commit'
] as const

const dataDirectory = '/var/lib/mysql'
const savedFiles = `${dataDirectory}/grastate.dat ${dataDirectory}/gvwstate.dat`

/** Each method of state transfer needs these programs. */
const toolsOf: Readonly<Record<string, readonly string[]>> = {
  rsync: ['rsync'],
  mariabackup: ['mariabackup', 'mbstream', 'socat'],
  'xtrabackup-v2': ['xtrabackup', 'socat']
}

/** The result of this `find` step stands before a program that reads option files. */
export const likeTheServer = script('systems/galera/like-the-server.sh')

/** This section prints the settings that a server started now would read. The last value of an option counts. */
export const configurationSection: ProbeSection = {
  find: likeTheServer,
  command: '$found my_print_defaults --mysqld',
  after: joinWords(
    'echo "exit $code";',
    script('systems/galera/describe-options.sh', ...new Set(Object.values(toolsOf).flat()))
  ),
  mask: maskServerOptions(options),
  excerpt: (output) =>
    splitLines(output)
      .filter((line) => /^(?:error|warning):/i.test(line) || isAboutCluster(line))
      .join('\n')
}

const clusterOptions = options.filter((name) => name.startsWith('wsrep') || name === 'bind_address')

/** Tells whether a line sets an option of the cluster, or seems to be meant to. */
const isAboutCluster = (line: string): boolean => {
  const name = /^--(?:loose[-_])?([a-z_-]+)/.exec(line)?.[1]?.replaceAll('-', '_')
  return name !== undefined && (name.includes('wsrep') || findNearest(name, clusterOptions) !== undefined)
}

/** This section prints the state that the node has saved on disk, from which the cluster is restarted. */
export const savedSection: ProbeSection = {
  explains: true,
  before: `[ -d ${dataDirectory} ]`,
  command: `head -c 2000 ${savedFiles} 2>/dev/null`,
  after: 'true'
}

/** A MariaDB server reads these option groups. Only one version reads a group such as `[mariadb-10.11]`. */
const serverGroup =
  /^\[(?:(?:server|galera|client-server)|(?:mysqld|mariadb|mariadbd)(?:-(?<version>\d+(?:\.\d+)?))?)\]/

const isRead = (group: string, version: string | undefined): boolean => {
  const match = serverGroup.exec(group)
  const only = match?.groups?.['version']
  return match !== null && (only === undefined || version === undefined || only === version)
}

/** This pattern matches Debian's `/etc/mysql/my.cnf` and the files that it includes. */
const includedFile =
  /^\/etc\/(?:mysql\/(?:(?:my|mariadb|mysql)\.cnf|(?:conf|mariadb\.conf|mysql\.conf)\.d\/[^/]+\.cnf)|my\.cnf|my\.cnf\.d\/[^/]+\.cnf)$/

/** A controller may lack these requirements of a state transfer. */
export const lackWords = ['rsync', 'mariabackup', 'mbstream', 'socat', 'xtrabackup', 'credentials'] as const
export type Lack = (typeof lackWords)[number]

export interface GaleraConfiguration {
  /** After this error, `my_print_defaults` skips the rest of that file and continues. */
  readonly error: string | undefined
  readonly values: ReadonlyMap<string, string>
  /** The list has every value of `bind-address`, in the order in which the files are read. */
  readonly bindAddresses: readonly string[]
  /** This text is a hash of `wsrep_sst_auth`. */
  readonly authentication: string | undefined
  /** MariaDB 11.8 makes a temporary account for each state transfer, so it needs no `wsrep_sst_auth`. */
  readonly makesOwnAccount: boolean
  readonly tools: readonly string[]
  /** The server does not read these option groups with wsrep settings, such as `[client]`. */
  readonly ignoredGroups: readonly string[]
  /** The server does not read these files with wsrep settings. */
  readonly ignoredFiles: readonly string[]
  /** The server reads a `wsrep_provider_options` at each of these files and lines. */
  readonly providerOptionsAt: readonly string[]
  /** These options are lost because a later `wsrep_provider_options` replaces the whole earlier value. */
  readonly lostProviderOptions: readonly string[]
}

const maxLines = 500

/** @param version is the server's version, such as `10.11`, and decides which groups are read */
export const readGaleraConfiguration = (
  { output, exitCode }: SectionOutput,
  version?: string
): GaleraConfiguration | undefined => {
  const lines = splitLines(output)
  const code = /^exit (\d{1,3})$/m.exec(output)?.[1]
  if (exitCode !== 0 || code === undefined || lines.length > maxLines) return undefined
  // On a busy machine the program may not have ended in time. The settings are then unknown, not empty.
  if (timedOut.includes(Number(code))) return undefined
  const set = lines.flatMap((line) => {
    const { name, value } = /^--(?:loose[-_])?(?<name>[a-z_-]+)(?:=(?<value>.*))?$/s.exec(line)?.groups ?? {}
    return name === undefined ? [] : [[name.replaceAll('-', '_'), value ?? 'ON'] as const]
  })
  const written = lines.flatMap((line) => {
    const { kind, file, at, group } =
      /^(?<kind>written|provider) (?<file>\/[^\s:]+)(?<at>(?::\d+)?) ?(?<group>.*)$/.exec(line)?.groups ?? {}
    return file === undefined || group === undefined ? [] : [{ kind, file, at, group: group.trim() }]
  })
  const groups = written.filter(({ kind }) => kind === 'written')
  const providerOptions = set.flatMap(([name, value]) => (name === 'wsrep_provider_options' ? [value] : []))
  const after = (word: string) =>
    lines.flatMap((line) => (line.startsWith(`${word} `) ? [line.slice(word.length + 1)] : []))
  const ignoredFiles = groups.map(({ file }) => file).filter((file) => !includedFile.test(file))
  const kept = namesIn(providerOptions.at(-1))
  return {
    error: lines.find((line) => /^error:/i.test(line)),
    values: new Map(set),
    bindAddresses: set.flatMap(([name, value]) => (name === 'bind_address' ? [value] : [])),
    authentication: after('authentication').find((hash) => /^[0-9a-f]{16}$/.test(hash)),
    makesOwnAccount: (version ?? '').localeCompare('11.8', 'en', { numeric: true }) >= 0,
    tools: after('tool'),
    ignoredGroups: unique(
      groups
        .filter(({ file, group }) => includedFile.test(file) && !isRead(group, version))
        .map(({ group }) => (group === '' ? '-' : group))
    ),
    ignoredFiles: unique(ignoredFiles),
    providerOptionsAt: written
      .filter(({ kind, file, group }) => kind === 'provider' && includedFile.test(file) && isRead(group, version))
      .map(({ file, at }) => `${file}${at}`),
    lostProviderOptions: unique(providerOptions.slice(0, -1).flatMap(namesIn)).filter((name) => !kept.includes(name))
  }
}

const namesIn = (value: string | undefined): readonly string[] =>
  (value ?? '').split(';').flatMap((part) => /^["'\s]*([a-z_]+\.[a-z_.]+)\s*=/.exec(part)?.[1] ?? [])

export const listMissing = (method: string, configuration: GaleraConfiguration): readonly Lack[] => {
  const { tools, authentication, makesOwnAccount } = configuration
  const wanted = toolsOf[method] ?? []
  const missing = lackWords.filter((word) => wanted.includes(word) && !tools.includes(word))
  return method === 'mariabackup' && authentication === undefined && !makesOwnAccount
    ? [...missing, 'credentials']
    : missing
}

/** The members are the hosts in `wsrep_cluster_address`. */
export interface Members {
  readonly controllers: readonly NodeName[]
  /** These hosts are no controllers. */
  readonly strangers: readonly string[]
}

/** Reads `gcomm://10.77.1.11,10.77.1.12:4567?pc.wait_prim=no`. The result is undefined for other forms. */
export const readMembers = (address: string | undefined, topology: Topology): Members | undefined => {
  const list = /^["']?gcomm:\/\/(?<list>[^?"']*)/.exec(address ?? '')?.groups?.['list']
  if (list === undefined) return undefined
  // To Galera, a space after a comma is part of the next name.
  const hosts = list
    .trimEnd()
    .split(',')
    .map((host) => host.replace(/:\d+$/, ''))
    .filter((host) => host !== '')
  const found = hosts.map((host) => [host, findControllerAt(host, topology)] as const)
  return {
    controllers: nodeNames.filter((name) => found.some(([, controller]) => controller === name)),
    strangers: unique(found.filter(([, controller]) => controller === undefined).map(([host]) => host))
  }
}

export const findControllerAt = (host: string, { nodes }: Topology): NodeName | undefined =>
  nodeNames.find((name) => host === name || host === nodes[name].management || host === nodes[name].cluster)

/** The state comes from `grastate.dat`. `view` says whether there is a `gvwstate.dat`. */
export interface SavedState {
  readonly uuid: string | undefined
  /** The position is -1 while the server runs, and after a crash. */
  readonly position: number | undefined
  readonly safeToBootstrap: boolean | undefined
  readonly view: boolean
}

export const nothingSaved: SavedState = {
  uuid: undefined,
  position: undefined,
  safeToBootstrap: undefined,
  view: false
}

/** Exit code 1 means that there is no data directory. */
export const readSaved = ({ output, exitCode }: SectionOutput): SavedState | undefined => {
  if (exitCode === 1) return nothingSaved
  if (exitCode !== 0) return undefined
  const parts = new Map(output.split(/^==> /m).map((part) => [/^\S*\/(\S+) <==$/m.exec(part)?.[1], part] as const))
  const state = parts.get('grastate.dat') ?? ''
  const view = parts.get('gvwstate.dat')
  const value = (name: string): string | undefined =>
    new RegExp(`^${name}:[ \\t]*(\\S{1,60})[ \\t]*$`, 'm').exec(state)?.[1]
  const position = value('seqno')
  const safe = value('safe_to_bootstrap')
  return {
    uuid: parseUuid(value('uuid')),
    position: position !== undefined && /^-?\d{1,18}$/.test(position) ? Number(position) : undefined,
    safeToBootstrap: safe === '0' ? false : safe === '1' ? true : undefined,
    view: view !== undefined && /^view_id: /m.test(view)
  }
}

/** Returns a valid uuid, or undefined. Galera writes only zeros if it has no uuid. */
export const parseUuid = (text: string | undefined): string | undefined =>
  text !== undefined && /^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.test(text) && /[1-9a-f]/.test(text)
    ? text
    : undefined

const unique = (items: readonly string[]): readonly string[] => [...new Set(items)]
