import { quote } from '../probe/ask/shell.ts'
import { type ProbeId, probeOf } from '../probe/registry.ts'
import { linesOf } from './lines.ts'

/**
 * The setup of a controller, as lines by place: configuration files by their path, and `places`. Secrets are replaced.
 */
export type Description = Readonly<Record<string, readonly string[]>>

/** Things that are compared besides files: rules of the packet filter, units that start at boot, TCP ports in use, packages. */
const places = ['firewall', 'units', 'sockets', 'packages'] as const
export type Place = (typeof places)[number]

export const isPlace = (place: string): place is Place => places.some((known) => known === place)

/** Probes whose files can be the cause of any failure, because they are about the machine. */
const ofMachine: readonly ProbeId[] = ['host']

/** Bytes of a file, and number of files. */
const limits = { bytes: 32_768, files: 60 } as const

/** Maximum length of the script's output, in bytes. */
export const maxDescriptionBytes = 4_000_000

/** The shell patterns of the files that probes read. */
const patternsOf = (probes: readonly ProbeId[]): readonly string[] => [
  ...new Set([...probes, ...ofMachine].flatMap((id) => probeOf(id).files ?? []))
]

/**
 * Prints a word and texts in hexadecimal digits, one line each, and each at once: on a busy machine the time may end early. One
 * program reads everything: starting others takes longer.
 */
const reader = String.raw`
$| = 1;
sub show { print join(" ", shift, map { unpack "H*", $_ } @_), "\n" }
my $left = ${limits.files};
for my $path (map { glob } @ARGV) {
  my @about = stat $path or next;
  next if !-f _ || $left-- <= 0;
  my $text = "";
  if (open my $file, "<", $path) { sysread $file, $text, ${limits.bytes} }
  my $owner = join ":", scalar getpwuid($about[4]) // $about[4], scalar getgrgid($about[5]) // $about[5];
  show("file", $path, sprintf("%03o %s", $about[2] & 07777, $owner), $text);
}
show("firewall", scalar qx(nft list ruleset 2>/dev/null));
show("units", scalar qx(systemctl list-unit-files --plain --no-legend --no-pager --state=enabled,masked 2>/dev/null));
show("sockets", scalar qx(ss -Hltnp 2>/dev/null));
show("packages", scalar qx(dpkg-query -W -f '\${db:Status-Status} \${Package} \${Version}\\n' 2>/dev/null));
`

/** Shell text that prints the setup of a controller, as far as some probes are about it. */
export const descriptionScript = (probes: readonly ProbeId[]): string =>
  `timeout 5 perl -e ${quote(reader)} ${patternsOf(probes).map(quote).join(' ')} 2>/dev/null </dev/null\n`

const decode = (digits: string): string => Buffer.from(digits, 'hex').toString('utf8')

/** Installed packages that somebody chose: libraries come with them. */
const packagesIn = (text: string): readonly string[] =>
  text.split('\n').flatMap((line) => {
    const name = /^installed ((?!lib|python3-|ruby-)\S+ \S+)$/.exec(line)?.[1]
    return name === undefined ? [] : [name]
  })

const rulesIn = (text: string): readonly string[] =>
  linesOf(text.replace(/ packets \d+ bytes \d+/g, '')).filter((line) => !/^(?:.* )?\}$/.test(line))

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

const readers: Readonly<Record<Place, (text: string) => readonly string[]>> = {
  firewall: rulesIn,
  units: unitsIn,
  sockets: socketsIn,
  packages: packagesIn
}

/** The output of `descriptionScript`, decoded: for each line its word and its texts. Secrets are not replaced yet. */
export type RawDescription = readonly (readonly string[])[]

export const decodeDescription = (output: string): RawDescription =>
  output.split('\n').map((line) => line.split(' ').map((word, index) => (index === 0 ? word : decode(word))))

/**
 * Reads the output of `descriptionScript`. Other lines are skipped.
 * @param withoutSecrets replaces secrets in the text of a file
 */
export const readDescription = (raw: RawDescription, withoutSecrets: (text: string) => string): Description =>
  Object.fromEntries(
    raw.flatMap(([word = '', first = '', about = '', content = '']): readonly [string, readonly string[]][] => {
      if (word === 'file') return [[first, [`(${about})`, ...linesOf(withoutSecrets(content))]]]
      return isPlace(word) ? [[word, readers[word](first)]] : []
    })
  )

/** Whether a place in a description may explain a failure of checks about these probes. */
export const concerns = (probes: readonly ProbeId[]): ((place: string) => boolean) => {
  const patterns = patternsOf(probes).map(
    (pattern) => new RegExp(`^${pattern.replace(/[.+?^${}()|[\]\\]/g, '\\$&').replaceAll('*', '[^/]*')}$`)
  )
  return (place) => !place.startsWith('/') || patterns.some((pattern) => pattern.test(place))
}
