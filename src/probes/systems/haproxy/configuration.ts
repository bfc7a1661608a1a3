import { splitLines } from '../../probe.ts'

export const file = '/etc/haproxy/haproxy.cfg'

/** A longer configuration file is not read. */
export const maxFileBytes = 200_000

export interface HaproxyBind {
  /** The host is as written, or `*` if the line has no host. */
  readonly host: string
  readonly port: number
  /** With the option `transparent`, HAProxy can bind an address that the machine does not have. */
  readonly transparent: boolean
}

export interface HaproxyServer {
  readonly name: string
  readonly host: string
  /** Without a port, HAProxy uses the port that the client connected to. */
  readonly port: number | undefined
  readonly checked: boolean
  /** This port is set if the health checks use another port. */
  readonly checkPort: number | undefined
  readonly backup: boolean
  readonly disabled: boolean
  /** Connections are closed when the server goes down, not only when TCP times out. */
  readonly cutsWhenDown: boolean
  /** With the weight 0, the server gets no new connections. */
  readonly weight: number
  /** The number of connections is unlimited if this value is undefined. */
  readonly maxConnections: number | undefined
}

/** A health check of the kind `tcp` only opens a connection. */
export const healthCheckWords = ['none', 'tcp', 'http', 'mysql', 'other'] as const
export type HealthCheck = (typeof healthCheckWords)[number]

/** A proxy is a `listen`, `frontend` or `backend`, with the settings of its `defaults`. */
export interface HaproxyProxy {
  readonly kind: 'listen' | 'frontend' | 'backend'
  readonly name: string
  /** The mode is `tcp` or `http`. */
  readonly mode: string
  readonly balance: string
  readonly binds: readonly HaproxyBind[]
  readonly servers: readonly HaproxyServer[]
  readonly healthCheck: Exclude<HealthCheck, 'none'>
  readonly backends: readonly string[]
  /** With `option allbackups` and without an active server, clients are spread over all backups. */
  readonly allBackups: boolean
  /** A stick table sends every client to the same server, because its key is the same for all of them. */
  readonly sticksTogether: boolean
  /** The values of the `timeout` lines are in seconds. */
  readonly timeouts: ReadonlyMap<string, number>
  /** Without this limit, the proxy takes as many clients as the whole process takes. */
  readonly maxConnections: number | undefined
  /** With `clitcpka`, `srvtcpka`, or `tcpka` for both sides, TCP finds out that the other end is gone. */
  readonly keepsAlive: ReadonlySet<string>
  readonly statistics: boolean
  /** The statistics page asks for a password. */
  readonly statisticsProtected: boolean
}

export interface HaproxyConfiguration {
  readonly proxies: readonly HaproxyProxy[]
  /** The list has the paths of the UNIX sockets for statistics. */
  readonly statsSockets: readonly string[]
  /** Without this limit for the whole process, the limits of the system apply. */
  readonly maxConnections: number | undefined
  /** With `hard-stop-after`, a process that was replaced by a reload ends, even if it still has clients. */
  readonly endsOldProcesses: boolean
  /** These time limits and intervals are less than 100 ms. Nearly always their unit is missing. */
  readonly tinyTimes: readonly string[]
}

/** This pattern matches quoted text of both kinds, an escaped character, a comment, blanks or plain text. */
const piece =
  /"(?<weak>(?:\\.|[^"\\])*)"?|'(?<strong>[^']*)'?|\\(?<escaped>.?)|(?<comment>#.*)|(?<blank>\s+)|[^\s"'\\#]+/g

/** Splits a line into words as HAProxy does: quotes and backslashes protect blanks, and `#` begins a comment. */
export const splitHaproxyLine = (line: string): readonly string[] => {
  const words: string[] = []
  let isOpen = false
  for (const { 0: plain, groups } of line.matchAll(piece)) {
    const { weak, strong, escaped, comment, blank } = groups ?? {}
    if (comment !== undefined) break
    const text = weak?.replace(/\\(.)/g, '$1') ?? strong ?? escaped ?? plain
    if (blank === undefined) words.push(isOpen ? `${words.pop()}${text}` : text)
    isOpen = blank === undefined
  }
  return words
}

interface Section {
  readonly kind: string
  readonly name: string
  /** This `defaults` section applies to the section. */
  readonly from: Section | undefined
  readonly lines: (readonly string[])[]
}

const sectionNames = new Set([
  'global',
  'defaults',
  'listen',
  'frontend',
  'backend',
  'resolvers',
  'peers',
  'userlist',
  'program',
  'mailers',
  'cache',
  'ring',
  'log-forward',
  'log-profile',
  'http-errors',
  'fcgi-app',
  'crt-store',
  'traces',
  'acme'
])

/** Reads a `haproxy.cfg`. Unknown keywords are skipped: `haproxy -c` checks the file. */
export const readHaproxyConfiguration = (text: string): HaproxyConfiguration => {
  const sections: Section[] = []
  let defaults: Section | undefined
  for (const line of splitLines(text)) {
    const [keyword, ...words] = splitHaproxyLine(line)
    if (keyword === undefined) continue
    if (!sectionNames.has(keyword)) {
      sections.at(-1)?.lines.push([keyword, ...words])
      continue
    }
    const named = words.indexOf('from')
    const from =
      named < 0 ? defaults : sections.find(({ kind, name }) => kind === 'defaults' && name === words[named + 1])
    // A `defaults` section inherits nothing, except with `from`.
    const section: Section = {
      kind: keyword,
      name: words[0] ?? '',
      from: keyword === 'defaults' && named < 0 ? undefined : from,
      lines: []
    }
    if (keyword === 'defaults') defaults = section
    sections.push(section)
  }
  const global = sections.filter(({ kind }) => kind === 'global').flatMap(({ lines }) => lines)
  return {
    proxies: sections.flatMap((section) => (isProxy(section.kind) ? [proxyOf(section, section.kind)] : [])),
    statsSockets: global.flatMap(([one, two, path]) => {
      const plain = path?.replace(/^unix@/, '')
      return one === 'stats' && two === 'socket' && plain?.startsWith('/') ? [plain] : []
    }),
    maxConnections: numberIn(global.findLast(([first]) => first === 'maxconn')?.[1]),
    endsOldProcesses: global.some(([first]) => first === 'hard-stop-after'),
    tinyTimes: [...new Set(sections.flatMap(({ lines }) => lines.flatMap(findTinyTimes)))]
  }
}

const isProxy = (kind: string): kind is HaproxyProxy['kind'] => ['listen', 'frontend', 'backend'].includes(kind)

/** Lists all lines that apply to a section. Its defaults come first, because later lines override earlier lines. */
const linesFor = (section: Section): readonly (readonly string[])[] => [
  ...(section.from === undefined ? [] : linesFor(section.from)),
  ...section.lines
]

const proxyOf = (section: Section, kind: HaproxyProxy['kind']): HaproxyProxy => {
  const lines = linesFor(section)
  const last = (keyword: string): readonly string[] | undefined =>
    lines.findLast(([first]) => first === keyword)?.slice(1)
  const mode = last('mode')?.[0] ?? 'tcp'
  const health = healthOf(lines)
  return {
    kind,
    name: section.name,
    mode,
    balance: last('balance')?.[0] ?? 'roundrobin',
    binds: kind === 'backend' ? [] : section.lines.filter(([first]) => first === 'bind').flatMap(bindsOf),
    servers: kind === 'frontend' ? [] : listServers(lines, lines.length - section.lines.length, health.port),
    healthCheck: health.kind,
    backends: lines.flatMap(([first, name]) =>
      (first === 'default_backend' || first === 'use_backend') && name !== undefined ? [name] : []
    ),
    allBackups: hasOption(lines, 'allbackups'),
    sticksTogether: sticksTogether(section.lines),
    timeouts: new Map(
      lines.flatMap(([first, name, value]) => {
        const seconds = secondsOf(value)
        return first === 'timeout' && name !== undefined && seconds !== undefined ? [[name, seconds] as const] : []
      })
    ),
    maxConnections: numberIn(last('maxconn')?.[0]) || undefined,
    keepsAlive: new Set(['tcpka', 'clitcpka', 'srvtcpka'].filter((option) => hasOption(lines, option))),
    // HAProxy ignores a page that a section in the mode tcp inherits.
    statistics: (mode === 'http' ? lines : section.lines).some(
      ([first, second]) => first === 'stats' && (second === 'enable' || second === 'uri')
    ),
    statisticsProtected: lines.some(
      ([first, second, third]) =>
        (first === 'stats' && (second === 'auth' || (second === 'http-request' && third === 'auth'))) ||
        (first === 'http-request' && second === 'auth')
    )
  }
}

/** Tells whether the last line about an option switches the option on. */
const hasOption = (lines: readonly (readonly string[])[], option: string): boolean =>
  lines.findLast((words) => words.includes('option') && words.includes(option))?.[0] === 'option'

/** These samples are the same for all clients of one address: that address, its port, or a constant. */
const sameForAll = /^(?:dst|dst_port|fe_id|so_id|always_true|(?:int|str|bool|ipv4)\(.*\))(?:,.*)?$/

/** Tells whether a `stick` rule stores the server under a key that all clients share, and finds it there. */
const sticksTogether = (lines: readonly (readonly string[])[]): boolean => {
  const rules = lines.filter(
    ([first, , key = '', ...rest]) =>
      first === 'stick' && sameForAll.test(key) && !rest.some((word) => /^(?:if|unless)$/.test(word))
  )
  const has = (kind: string) => rules.some(([, second]) => second === kind)
  return has('on') || (has('match') && has('store-request'))
}

const units: Readonly<Record<string, number>> = { us: 1e-6, ms: 1e-3, s: 1, m: 60, h: 3600, d: 86_400 }

/** Parses a time as HAProxy does: a number without a unit is in milliseconds. */
const secondsOf = (text: string | undefined): number | undefined => {
  const { amount, unit = 'ms' } = /^(?<amount>\d{1,12})(?<unit>us|ms|[smhd])?$/.exec(text ?? '')?.groups ?? {}
  return amount === undefined ? undefined : Number(amount) * (units[unit] ?? 0)
}

const findTinyTimes = (words: readonly string[]): readonly string[] =>
  words.flatMap((word, at) => {
    const seconds = secondsOf(word) ?? 0
    if (seconds === 0 || seconds >= 0.1) return []
    if (at === 2 && words[0] === 'timeout') return words.slice(0, 3).join(' ')
    return /^(?:fast|down)?inter$/.test(words[at - 1] ?? '') ? `${words[at - 1]} ${word}` : []
  })

const healthOptions: Readonly<Record<string, Exclude<HealthCheck, 'none'>>> = {
  httpchk: 'http',
  'mysql-check': 'mysql',
  'tcp-check': 'tcp',
  'external-check': 'other',
  'ldap-check': 'other',
  'pgsql-check': 'other',
  'redis-check': 'other',
  smtpchk: 'other',
  'spop-check': 'other',
  'ssl-hello-chk': 'other'
}

const after = (words: readonly string[], keyword: string): string | undefined => {
  const at = words.indexOf(keyword)
  return at < 0 ? undefined : words[at + 1]
}

const healthOf = (lines: readonly (readonly string[])[]) => {
  let kind: Exclude<HealthCheck, 'none'> = 'tcp'
  let port: number | undefined
  for (const [first, second, ...rest] of lines) {
    const option = first === 'no' && second === 'option' ? rest[0] : first === 'option' ? second : undefined
    const found = option === undefined ? undefined : healthOptions[option]
    if (first === 'option' && found !== undefined) kind = found
    else if (found !== undefined && found === kind) kind = 'tcp'
    if ((first === 'http-check' || first === 'tcp-check') && second === 'connect') port = portOf(after(rest, 'port'))
  }
  return { kind, port }
}

const portOf = (text: string | undefined): number | undefined => {
  const port = /^\d{1,5}$/.test(text ?? '') ? Number(text) : undefined
  return port !== undefined && port > 0 && port < 65536 ? port : undefined
}

/** Reads `host:port` with an optional prefix for the address family. UNIX and other sockets give undefined. */
const addressOf = (text: string): { readonly host: string; readonly port: number | undefined } | undefined => {
  const plain = text.replace(/^(?:ipv[46]|tcp[46]?)@/, '')
  if (plain.startsWith('/') || plain.includes('@')) return undefined
  const { host, port } = /^(?<host>.*?)(?::\+?(?<port>\d{1,5}))?$/.exec(plain)?.groups ?? {}
  return { host: host === undefined || host === '' ? '*' : host.replace(/^\[(.*)\]$/, '$1'), port: portOf(port) }
}

const bindsOf = ([, addresses = '', ...options]: readonly string[]): readonly HaproxyBind[] =>
  addresses.split(',').flatMap((text) => {
    const address = addressOf(text)
    return address?.port === undefined
      ? []
      : [{ host: address.host, port: address.port, transparent: options.includes('transparent') }]
  })

/** These options of a server take no argument. All other options take one argument. */
const flags = new Set([
  'agent-check',
  'allow-0rtt',
  'backup',
  'check',
  'check-send-proxy',
  'check-ssl',
  'check-via-socks4',
  'disabled',
  'enabled',
  'force-sslv3',
  'force-tlsv10',
  'force-tlsv11',
  'force-tlsv12',
  'force-tlsv13',
  'no-agent-check',
  'no-backup',
  'no-check',
  'no-check-ssl',
  'no-send-proxy',
  'no-send-proxy-v2',
  'no-ssl',
  'no-sslv3',
  'no-ssl-reuse',
  'no-tfo',
  'no-tls-tickets',
  'no-tlsv10',
  'no-tlsv11',
  'no-tlsv12',
  'no-tlsv13',
  'no-verifyhost',
  'non-stick',
  'send-proxy',
  'send-proxy-v2',
  'send-proxy-v2-ssl',
  'send-proxy-v2-ssl-cn',
  'ssl',
  'ssl-reuse',
  'stick',
  'tfo',
  'tls-tickets'
])

const numberIn = (text: string | undefined): number | undefined =>
  /^\d{1,9}$/.test(text ?? '') ? Number(text) : undefined

/** `default-server` applies only to the servers below it. The first `inherited` lines come from `defaults`. */
const listServers = (
  lines: readonly (readonly string[])[],
  inherited: number,
  healthPort: number | undefined
): readonly HaproxyServer[] => {
  const defaults: string[] = []
  return lines.flatMap((words, at) => {
    if (words[0] === 'default-server') for (const word of words.slice(1)) defaults.push(word)
    return words[0] === 'server' && at >= inherited ? (serverOf(words, defaults, healthPort) ?? []) : []
  })
}

const serverOf = (
  [, name, written, ...own]: readonly string[],
  defaults: readonly string[],
  healthPort: number | undefined
): HaproxyServer | undefined => {
  const address = addressOf(written ?? '')
  if (name === undefined || address === undefined) return undefined
  const settings = new Map<string, string>()
  let option: string | undefined
  for (const word of [...defaults, ...own]) {
    if (option !== undefined) {
      settings.set(option, word)
      option = undefined
    } else if (!flags.has(word)) option = word
    else if (word.startsWith('no-')) settings.delete(word.slice(3))
    else if (word === 'enabled') settings.delete('disabled')
    else settings.set(word, '')
  }
  return {
    name,
    host: address.host,
    port: address.port,
    checked: settings.has('check'),
    checkPort: healthPort ?? portOf(settings.get('port')),
    backup: settings.has('backup'),
    disabled: settings.has('disabled'),
    cutsWhenDown: settings.get('on-marked-down') === 'shutdown-sessions',
    weight: numberIn(settings.get('weight')) ?? 1,
    maxConnections: numberIn(settings.get('maxconn')) || undefined
  }
}
