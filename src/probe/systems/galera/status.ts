import { linesOf, type ProbeSection, type SectionOutput } from '../../probe.ts'

/** The result of a login as root. */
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

/** Values of `wsrep_cluster_status`. */
export const clusterWords = ['Primary', 'non-Primary', 'Disconnected'] as const

/** Values of `wsrep_local_state_comment`. The variants of `Joining` count as one. */
export const stateWords = ['Initialized', 'Joining', 'Joined', 'Synced', 'Donor/Desynced', 'Disconnected'] as const

const status = [
  'wsrep_ready',
  'wsrep_connected',
  'wsrep_cluster_status',
  'wsrep_cluster_size',
  'wsrep_cluster_state_uuid',
  'wsrep_cluster_conf_id',
  'wsrep_local_state_comment',
  'wsrep_incoming_addresses',
  'wsrep_provider_name',
  'wsrep_provider_version',
  'wsrep_last_committed',
  'wsrep_local_recv_queue',
  'wsrep_flow_control_paused',
  'wsrep_local_bf_aborts',
  'wsrep_local_cert_failures',
  'Threads_connected'
]

const variables = [
  'version',
  'wsrep_on',
  'wsrep_cluster_name',
  'wsrep_cluster_address',
  'wsrep_node_name',
  'wsrep_node_address',
  'wsrep_sst_method',
  'wsrep_provider_options',
  'wsrep_desync',
  'wsrep_reject_queries',
  'wsrep_auto_increment_control',
  'auto_increment_increment',
  'auto_increment_offset',
  'read_only',
  'max_connections',
  'binlog_format',
  'default_storage_engine',
  'innodb_autoinc_lock_mode',
  'innodb_flush_log_at_trx_commit'
]

const quoted = (names: readonly string[]): string => names.map((name) => `"${name}"`).join(', ')

/**
 * The statements of a single call. Those that read tables are last, because a node outside of the primary component
 * rejects them.
 */
const statements = [
  `SHOW GLOBAL STATUS WHERE Variable_name IN (${quoted(status)})`,
  `SHOW GLOBAL VARIABLES WHERE Variable_name IN (${quoted(variables)})`,
  'SELECT "database", schema_name FROM information_schema.schemata ORDER BY schema_name LIMIT 200',
  'SELECT "account", CONCAT(user, "@", host) FROM mysql.user ORDER BY user, host LIMIT 200',
  'SELECT "openstack_hash", LEFT(CONCAT(authentication_string, "none"), 7) FROM mysql.user WHERE user = "openstack" AND host = "%" AND plugin = "mysql_native_password"'
].join('; ')

const asTable = '--connect-timeout=1 -N -B'

/**
 * Shell text that puts the command of the client into `$client`. Since 11.4 MariaDB's client uses TLS even over the socket,
 * which more than doubles the processor time of a call.
 */
const findClient = `export HOME=/root
client='mariadb --skip-ssl'
command -v mariadb >/dev/null || client=mysql`

/**
 * Shell text that asks for some status variables, in a form that `readGaleraStatus` reads. `limit` is a command that
 * limits the time.
 */
export const askGaleraStatus = (names: readonly string[], limit: string): string => `${findClient}
${limit} $client ${asTable} -e 'SHOW GLOBAL STATUS WHERE Variable_name IN (${quoted(names)}); SHOW GLOBAL VARIABLES WHERE Variable_name IN ("version", "wsrep_on", "wsrep_sst_method")'`

/** Printed if systemd listens on the socket and no server is running. */
const noServer = 'no server behind mariadb.socket'

/**
 * One call of the client, as root over the socket. If systemd holds the socket for a server that is not running, there
 * is no call: it would make systemd start the server.
 */
export const statusSection: ProbeSection = {
  command: () => `mariadb -e "SHOW GLOBAL STATUS LIKE 'wsrep_%'; SHOW GLOBAL VARIABLES LIKE 'wsrep_%'"`,
  needs: { units: ['mariadb.service'], optionalSockets: ['mariadb.socket'] },
  script: () => `unit mariadb.socket
case $block in *ActiveState=active*)
  unit mariadb.service
  case $block in *ActiveState=active*) ;; *) echo '${noServer}'; exit 1 ;; esac
esac
${findClient}
$client ${asTable} -e '${statements}'`,
  excerpt: (output) =>
    linesOf(output)
      .filter((line) => !/^(?:database|account|wsrep_provider_options)\t/.test(line))
      .join('\n')
}

/** The status and variables of a running server. */
export interface GaleraStatus {
  readonly word: LoginResult
  readonly values: ReadonlyMap<string, string>
  /** Undefined if the server could not read its tables. */
  readonly databases: readonly string[] | undefined
  readonly accounts: readonly string[] | undefined
}

const signs: readonly (readonly [RegExp, LoginResult])[] = [
  [/^ERROR 1040\b|^ERROR 1203\b|^ERROR 1226\b|too many connections/im, 'too-many-connections'],
  [/^ERROR (?:1045|1698|1524)\b|access denied/im, 'access-denied'],
  [/^ERROR 2013\b|reading initial communication packet/im, 'silent'],
  [/^ERROR 200[23]\b.*\((?:2|111|"Connection refused"|"No such file or directory")\)/im, 'no-socket'],
  [new RegExp(`^${noServer}$`, 'm'), 'no-socket'],
  [/unknown (?:variable|option)|^error: /im, 'client-options']
]

/** Databases that every server has. */
const systemDatabases = ['information_schema', 'mysql', 'performance_schema', 'sys']

/**
 * Reads the output of `statusSection`. If a name appears twice, the output cannot come from one server, and is
 * rejected.
 */
export const readGaleraStatus = ({ output, exitCode }: SectionOutput): GaleraStatus => {
  const none = { values: new Map(), databases: undefined, accounts: undefined }
  if (exitCode === 124 || exitCode === 137) return { word: 'silent', ...none }
  const rows = linesOf(output).flatMap((line) => {
    const at = line.indexOf('\t')
    return at < 1 ? [] : [[line.slice(0, at).toLowerCase(), line.slice(at + 1)] as const]
  })
  const all = (kind: string) => rows.flatMap(([name, value]) => (name === kind ? [value] : []))
  const single = rows.filter(([name]) => name !== 'database' && name !== 'account')
  const values = new Map(single)
  // These are the last variables: with them the output is complete.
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

/** The value of an option in `wsrep_provider_options`, such as `pc.ignore_quorum = false; …`. */
export const providerOption = (text: string | undefined, name: string): string | undefined =>
  (text ?? '')
    .split(';')
    .map((part) => part.split('='))
    .find(([key]) => key?.trim() === name)?.[1]
    ?.trim()

const on = ['ON', '1', 'TRUE', 'YES']
const off = ['OFF', '0', 'FALSE', 'NO']

/** The value of a boolean variable; undefined if it is none. */
export const isOn = (text: string | undefined): boolean | undefined => {
  const word = text?.toUpperCase()
  if (word === undefined) return undefined
  return on.includes(word) ? true : off.includes(word) ? false : undefined
}

/** Galera gives 2^64 - 1 for an unknown number. */
const maxNumber = Number.MAX_SAFE_INTEGER

/** Access to the variables by type. */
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
