export interface MemcachedOptions {
  /** The memory is in MiB. */
  readonly memory: number
  readonly connections: number
  readonly port: number
  /** With the port 0, UDP is off. */
  readonly udpPort: number
  /** The addresses are as written. An empty list means all addresses. */
  readonly addresses: readonly string[]
}

const defaults: MemcachedOptions = { memory: 64, connections: 1024, port: 11211, udpPort: 0, addresses: [] }

type OptionName = keyof MemcachedOptions

const optionNames: Readonly<Record<string, OptionName>> = {
  m: 'memory',
  c: 'connections',
  p: 'port',
  U: 'udpPort',
  l: 'addresses'
}

/** These one-letter options take an argument in memcached 1.6. */
const withArgument = 'apsUmclBPufnRtDbIYeoN'

/** This table gives each long option its letter. Other long options take no argument that matters. */
const longOptions: Readonly<Record<string, string>> = {
  'unix-mask': 'a',
  'enable-shutdown': 'A',
  'enable-ssl': 'Z',
  port: 'p',
  'unix-socket': 's',
  'udp-port': 'U',
  'memory-limit': 'm',
  'disable-evictions': 'M',
  'conn-limit': 'c',
  'lock-memory': 'k',
  help: 'h',
  license: 'i',
  version: 'V',
  'enable-coredumps': 'r',
  verbose: 'v',
  daemon: 'd',
  listen: 'l',
  user: 'u',
  pidfile: 'P',
  'slab-growth-factor': 'f',
  'slab-min-size': 'n',
  threads: 't',
  'enable-largepages': 'L',
  'max-reqs-per-event': 'R',
  'disable-cas': 'C',
  'listen-backlog': 'b',
  protocol: 'B',
  'max-item-size': 'I',
  'enable-sasl': 'S',
  'disable-flush-all': 'F',
  'disable-dumping': 'X',
  'disable-watch': 'W',
  'auth-file': 'Y',
  'memory-file': 'e',
  extended: 'o',
  'napi-ids': 'N'
}

/** Finds options and their arguments as getopt does: `-m64`, `-m 64`, `-vm64`, `--memory-limit=64`, `--mem 64`. */
function* givenOptions(words: readonly string[]): Generator<readonly [letter: string, argument: string]> {
  for (let at = 0; at < words.length; at += 1) {
    const word = words[at] ?? ''
    if (word === '--') return
    const long = /^--(?<name>[^=]*)(?:=(?<argument>.*))?$/s.exec(word)?.groups
    if (long !== undefined) {
      const letter = letterOf(long['name'] ?? '')
      if (letter === undefined) continue
      const argument = long['argument']
      if (!withArgument.includes(letter)) yield [letter, '']
      else if (argument !== undefined) yield [letter, argument]
      else yield [letter, words[++at] ?? '']
      continue
    }
    if (!word.startsWith('-')) continue
    for (let letter = 1; letter < word.length; letter += 1) {
      const name = word.charAt(letter)
      if (!withArgument.includes(name)) {
        yield [name, '']
        continue
      }
      const attached = word.slice(letter + 1)
      yield [name, attached === '' ? (words[++at] ?? '') : attached]
      break
    }
  }
}

/** Finds the letter of a long option, which may be abbreviated as long as it is unique. */
const letterOf = (name: string): string | undefined => {
  if (Object.hasOwn(longOptions, name)) return longOptions[name]
  const matching = Object.keys(longOptions).filter((option) => option.startsWith(name))
  return matching.length === 1 ? longOptions[matching[0] ?? ''] : undefined
}

/** Reads a command line of memcached. The last value of an option counts; addresses add up. */
export const readMemcachedOptions = (words: readonly string[]): MemcachedOptions => {
  let options = defaults
  for (const [letter, argument] of givenOptions(words)) {
    const optionName = Object.hasOwn(optionNames, letter) ? optionNames[letter] : undefined
    if (optionName === undefined) continue
    if (optionName === 'addresses') {
      const added = argument.split(/[;,]/).filter((address) => address !== '' && !options.addresses.includes(address))
      options = { ...options, addresses: [...options.addresses, ...added] }
    } else {
      // memcached reads the leading digits only: `64m` is 64.
      options = { ...options, [optionName]: Number(/^\s*[-+]?\d{1,15}/.exec(argument)?.[0] ?? 0) }
    }
  }
  return options
}

/**
 * Reads the arguments as Debian's start script takes them from `/etc/memcached.conf`. The script removes comments,
 * `-d`, `-h` and lines that are no options, such as `logfile …`, and joins the rest to a command line.
 */
export const readFileArguments = (text: string): readonly string[] =>
  text
    .split('\n')
    .map((line) => line.replace(/(?<!\\)#[^#]*/g, '').trim())
    .filter((line) => line !== '' && !/^-[dh]/.test(line) && !/^[^-]\S*\s/.test(line))
    .flatMap((line) => [...line.matchAll(/(?:"[^"]*"|'[^']*'|[^\s"'])+/g)].map(([word]) => word.replace(/["']/g, '')))

/** Tells whether two command lines have the same effect. The order of addresses does not matter. */
export const areSameOptions = (one: MemcachedOptions, other: MemcachedOptions): boolean =>
  one.memory === other.memory &&
  one.connections === other.connections &&
  one.port === other.port &&
  one.udpPort === other.udpPort &&
  [...one.addresses].sort().join(',') === [...other.addresses].sort().join(',')
