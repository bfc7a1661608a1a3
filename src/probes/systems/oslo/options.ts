import { parseOsloBoolean, parseOsloNumber } from './configuration.ts'

const accepts = {
  text: () => true,
  boolean: (value: string) => parseOsloBoolean(value) !== undefined,
  integer: (value: string) => parseOsloNumber(value, 'integer') !== undefined,
  float: (value: string) => parseOsloNumber(value, 'float') !== undefined,
  strategy: (value: string) => ['none', 'mac', 'encrypt'].includes(value.toLowerCase())
} as const

/** The facts are about these options, by section. */
const options = {
  keystone_authtoken: {
    memcached_servers: 'text',
    memcache_servers: 'text',
    memcache_pool_socket_timeout: 'integer',
    memcache_pool_dead_retry: 'integer',
    memcache_security_strategy: 'strategy'
  },
  cache: {
    enabled: 'boolean',
    backend: 'text',
    memcache_servers: 'text',
    memcache_socket_timeout: 'float',
    socket_timeout: 'float',
    memcache_dead_retry: 'integer'
  }
} as const satisfies Readonly<Record<string, Readonly<Record<string, keyof typeof accepts>>>>

export type CacheSection = keyof typeof options

/** This text looks like a comment after a value. But oslo.config takes it as a part of the value. */
export const commentBehind = /\s[#;].*$/s

/** A healthy server often needs longer than this many seconds, and the client then takes it for dead. */
const leastTimeout = 0.01

/** Finds options whose value means nothing, or something unintended, such as `[cache] enabled = maybe`. */
export const findSlips = (section: CacheSection, values: ReadonlyMap<string, string>) => {
  const given = Object.entries(options[section]).flatMap(([name, kind]) => {
    const value = values.get(name)
    return value === undefined ? [] : [{ name, kind, value, shown: `[${section}] ${name} = ${value}` }]
  })
  return {
    comments: given.filter(({ value }) => commentBehind.test(value)).map(({ name }) => name),
    refused: given.filter(({ kind, value }) => !accepts[kind](value)).map(({ shown }) => shown),
    zeroTimeouts: given
      .filter(
        ({ name, value }) => name.endsWith('socket_timeout') && (parseOsloNumber(value, 'float') ?? 1) < leastTimeout
      )
      .map(({ shown }) => shown)
  }
}
