import * as z from 'zod'
import { maskOsloError, maskOsloFiles } from '../../../base/secrets/formats.ts'
import { findNearest } from '../../../base/text/nearest.ts'
import { escapeUnseen } from '../../../base/text/unseen.ts'
import { isNodeName, type NodeName, nodeNames, type Topology } from '../../../base/topology.ts'
import { defineProbe, keepLines, notUnderstood, splitLines } from '../../probe.ts'
import { joinWords, script } from '../../shell.ts'
import { parseOsloBoolean, parseOsloList, parseOsloNumber, readOsloConfiguration } from './configuration.ts'
import { commentBehind, findSlips } from './options.ts'
import { en } from './oslo.en.ts'
import { zhCN } from './oslo.zh-CN.ts'

const serviceConfiguration = '/etc/nova/nova.conf'

/** The service reads these files after its main file, in the order of their names. */
const furtherFiles = `${serviceConfiguration}.d/*.conf`

/** This limit is more than the complete sample file has. A longer file is not read. */
const maxFileBytes = 400_000

/** memcached has this port on the controllers, and it is the default port of a server. */
const servicePort = 11211

const separators = ['commas', 'spaces', 'mixed', 'single', 'none'] as const
const controllers = z.array(z.enum(nodeNames))

interface ServerList {
  /** The value is as written, and undefined if the option is not set. */
  readonly line: string | undefined
  /** Only commas are valid between the entries. */
  readonly separator: (typeof separators)[number]
  /** The service reads these servers in this order, as `host:port`. */
  readonly servers: readonly string[]
  /** The list names the memcached of these controllers. They are sorted, and a repeated controller appears twice. */
  readonly controllers: readonly NodeName[]
  readonly missing: readonly NodeName[]
  readonly ports: readonly number[]
  /** These entries are no memcached of a controller, because they have another host or another port. */
  readonly strangers: readonly string[]
  /** The strangers probably mean these controllers. */
  readonly meant: readonly NodeName[]
}

/** Reads a list of memcached servers as the services do, and finds its mistakes. */
export const readServerList = (line: string | undefined, topology: Topology): ServerList => {
  const entries = parseOsloList(line ?? '').map((entry) => readServer(entry, topology))
  const named = entries.flatMap(({ controller, port }) => (port === servicePort ? (controller ?? []) : []))
  const strangers = entries.filter(({ controller, port }) => controller === undefined || port !== servicePort)
  return {
    line,
    separator: separatorOf(line ?? ''),
    servers: entries.map(({ host, port }) => `${host}:${port}`),
    controllers: nodeNames.flatMap((name) => named.filter((other) => other === name)),
    missing: nodeNames.filter((name) => !named.includes(name)),
    ports: [...new Set(entries.map(({ port }) => port))],
    strangers: strangers.map(({ host, port }) => `${host}:${port}`),
    meant: strangers
      .flatMap(({ host, controller }) => controller ?? findNearest(host, nodeNames) ?? [])
      .filter(isNodeName)
  }
}

const separatorOf = (line: string): ServerList['separator'] => {
  const text = line.replace(commentBehind, '').trim()
  const commas = text.replace(/,+$/, '').includes(',')
  const spaces = /[^\s,]\s+[^\s,]/.test(text)
  if (commas && spaces) return 'mixed'
  if (commas) return 'commas'
  if (spaces) return 'spaces'
  return text === '' ? 'none' : 'single'
}

const readServer = (entry: string, topology: Topology) => {
  // python-memcached also knows `inet:HOST:PORT`.
  const [, host = entry, digits] = /^(?:inet:(?=[^:]))?(.*?)(?::(\d{1,5}))?$/s.exec(entry) ?? []
  const port = digits === undefined ? servicePort : Number(digits)
  const controller = nodeNames.find((name) => name === host || topology.nodes[name].management === host)
  return { host, port, controller }
}

/** keystonemiddleware and oslo.cache have these defaults in both Debian 12 and 13. */
const defaults = {
  cacheBackend: 'dogpile.cache.null',
  cacheDeadRetry: 300,
  cacheSocketTimeout: 1,
  tokenDeadRetry: 300,
  tokenSocketTimeout: 3
} as const

export const oslo = defineProbe({
  id: 'oslo',
  words: { en, 'zh-CN': zhCN },
  files: [serviceConfiguration, furtherFiles],
  errorOutput: [{ fact: 'readerError', explains: ['wellFormed'] }],
  options: [
    {
      names: ['[keystone_authtoken] memcached_servers'],
      explains: ['tokenControllers', 'tokenStrangers', 'tokenServers']
    },
    { names: ['[keystone_authtoken] memcache_pool_socket_timeout'], explains: ['tokenSocketTimeout'] },
    { names: ['[keystone_authtoken] memcache_pool_dead_retry'], explains: ['tokenDeadRetry'] },
    { names: ['[cache] enabled'], explains: ['cacheEnabled'] },
    { names: ['[cache] backend'], explains: ['cacheBackend'] },
    { names: ['[cache] memcache_servers'], explains: ['cacheControllers', 'cacheStrangers', 'cacheServers'] },
    { names: ['[cache] memcache_socket_timeout'], explains: ['cacheSocketTimeout'] },
    { names: ['[cache] memcache_dead_retry'], explains: ['cacheDeadRetry'] }
  ],
  sections: {
    file: {
      before: `set -- ${furtherFiles}; [ -e ${serviceConfiguration} ] || [ -e "$1" ] || exit 1
[ ! -e ${serviceConfiguration} ] || [ -f ${serviceConfiguration} ] || exit 2`,
      command: `head -v -c ${maxFileBytes} ${serviceConfiguration} ${furtherFiles} 2>/dev/null`,
      limit: { file: serviceConfiguration, bytes: maxFileBytes },
      after: 'true',
      mask: maskOsloFiles('memcached?_(?!secret|pass)\\w*|enabled|backend|socket_timeout'),
      excerpt: keepLines(/^==> |^\[|memcache|enabled|backend/)
    },
    reader: {
      explains: true,
      command: joinWords(
        'timeout 5',
        script('systems/oslo/parse-files.py', serviceConfiguration, furtherFiles),
        '2>/dev/null'
      ),
      after: 'true',
      mask: maskOsloError
    }
  },
  facts: {
    file: {
      wellFormed: z.boolean(),
      /** The service cannot parse this line of this file. */
      brokenLine: z.string().optional(),
      brokenFile: z.string().optional(),
      /** `brokenFile` begins with a byte order mark, which nobody sees and which makes its first line invalid. */
      byteOrderMark: z.boolean(),
      /** The service does not start with these settings, such as `[cache] enabled = true # yes`. */
      refused: z.array(z.string()),
      /** `memcache_security_strategy` is set and `memcache_secret_key` is not. */
      secretKeyMissing: z.boolean(),
      /** These time-outs are below 0.01 s, so connections to healthy servers fail. */
      zeroTimeouts: z.array(z.string()),

      tokenLine: z.string().optional(),
      tokenSeparator: z.enum(separators),
      tokenServers: z.array(z.string()),
      tokenControllers: controllers,
      tokenMissing: controllers,
      tokenPorts: z.array(z.number()),
      tokenStrangers: z.array(z.string()),
      tokenMeant: controllers,
      /** These options have a comment after the value, which becomes part of the value. */
      tokenComments: z.array(z.string()),
      /** Time-outs have the names of oslo.cache, which keystonemiddleware ignores. */
      tokenTimeoutsMisnamed: z.boolean(),
      tokenDeadRetry: z.number().optional(),
      tokenSocketTimeout: z.number().optional(),

      cacheLine: z.string().optional(),
      cacheSeparator: z.enum(separators),
      cacheServers: z.array(z.string()),
      cacheControllers: controllers,
      cacheMissing: controllers,
      cachePorts: z.array(z.number()),
      cacheStrangers: z.array(z.string()),
      cacheMeant: controllers,
      /** These options have a comment after the value, which becomes part of the value. */
      cacheComments: z.array(z.string()),
      /** The list has the name `memcached_servers`, with a d, which oslo.cache ignores. */
      cacheMisnamed: z.boolean(),
      /** Time-outs have the names of keystonemiddleware, which oslo.cache ignores. */
      cacheTimeoutsMisnamed: z.boolean(),
      cacheEnabled: z.boolean(),
      cacheBackend: z.string(),
      cacheDeadRetry: z.number().optional(),
      cacheSocketTimeout: z.number().optional()
    },
    reader: {
      /** oslo.config says in these words where it stops reading. */
      readerError: z.string().optional()
    }
  },
  absenceShownBy: 'file',
  parse: ({ file, reader }, { topology }) => {
    if (file.exitCode === 1) return { kind: 'absent' }
    if (file.exitCode !== 0 || Buffer.byteLength(file.output) >= maxFileBytes) return notUnderstood
    const config = readOsloConfiguration(file.output)
    const options = (section: string): ReadonlyMap<string, string> =>
      (config.ok ? config.sections.get(section) : undefined) ?? new Map()
    const token = options('keystone_authtoken')
    const cache = options('cache')
    const tokenList = readServerList(token.get('memcached_servers') ?? token.get('memcache_servers'), topology)
    const cacheList = readServerList(cache.get('memcache_servers'), topology)
    const strategy = token.get('memcache_security_strategy')?.toLowerCase() ?? 'none'
    const secretKeyMissing = ['mac', 'encrypt'].includes(strategy) && !token.get('memcache_secret_key')
    const tokenSlips = findSlips('keystone_authtoken', token)
    const cacheSlips = findSlips('cache', cache)
    // The name is new in oslo.cache 4.1, which still knows the old name.
    const cacheTimeoutName = cache.has('memcache_socket_timeout') ? 'memcache_socket_timeout' : 'socket_timeout'
    const number = (
      section: ReadonlyMap<string, string>,
      option: string,
      kind: 'integer' | 'float',
      otherwise: number
    ) => {
      const value = section.get(option)
      return value === undefined ? otherwise : parseOsloNumber(value, kind)
    }
    return {
      kind: 'known',
      facts: {
        wellFormed: config.ok,
        brokenLine: config.ok ? undefined : `${config.line}: ${escapeUnseen(config.text)}`,
        brokenFile: config.ok ? undefined : (config.file ?? serviceConfiguration),
        byteOrderMark: !config.ok && config.line === 1 && config.text.startsWith('\ufeff'),
        refused: [
          ...tokenSlips.refused,
          ...cacheSlips.refused,
          ...(secretKeyMissing
            ? [`[keystone_authtoken] memcache_security_strategy = ${token.get('memcache_security_strategy')}`]
            : [])
        ],
        secretKeyMissing,
        zeroTimeouts: [...tokenSlips.zeroTimeouts, ...cacheSlips.zeroTimeouts],
        tokenLine: tokenList.line,
        tokenSeparator: tokenList.separator,
        tokenServers: [...tokenList.servers],
        tokenControllers: [...tokenList.controllers],
        tokenMissing: [...tokenList.missing],
        tokenPorts: [...tokenList.ports],
        tokenStrangers: [...tokenList.strangers],
        tokenMeant: [...tokenList.meant],
        tokenComments: tokenSlips.comments,
        tokenTimeoutsMisnamed: token.has('memcache_dead_retry') || token.has('memcache_socket_timeout'),
        tokenDeadRetry: number(token, 'memcache_pool_dead_retry', 'integer', defaults.tokenDeadRetry),
        tokenSocketTimeout: number(token, 'memcache_pool_socket_timeout', 'integer', defaults.tokenSocketTimeout),
        cacheLine: cacheList.line,
        cacheSeparator: cacheList.separator,
        cacheServers: [...cacheList.servers],
        cacheControllers: [...cacheList.controllers],
        cacheMissing: [...cacheList.missing],
        cachePorts: [...cacheList.ports],
        cacheStrangers: [...cacheList.strangers],
        cacheMeant: [...cacheList.meant],
        cacheComments: cacheSlips.comments,
        cacheMisnamed: !cache.has('memcache_servers') && cache.has('memcached_servers'),
        cacheTimeoutsMisnamed: cache.has('memcache_pool_dead_retry') || cache.has('memcache_pool_socket_timeout'),
        cacheEnabled: parseOsloBoolean(cache.get('enabled') ?? 'false') ?? false,
        cacheBackend: cache.get('backend') ?? defaults.cacheBackend,
        cacheDeadRetry: number(cache, 'memcache_dead_retry', 'integer', defaults.cacheDeadRetry),
        cacheSocketTimeout: number(cache, cacheTimeoutName, 'float', defaults.cacheSocketTimeout),
        readerError: splitLines(reader.output).find((line) => line !== '')
      }
    }
  }
})
