import { type ProbeSection, type SectionOutput, splitLines } from '../../probe.ts'
import { quote, script } from '../../shell.ts'
import { readStartErrors } from './start-errors.ts'

/** A broker's log may have these known errors. */
export const problemWords = [
  'cookie-rejected',
  'cookie-mode',
  'cookie-unreadable',
  'name-unresolved',
  'epmd-unreachable',
  'name-taken',
  'inconsistent-cluster',
  'waiting-for-tables',
  'partitioned',
  'minority',
  'address-unavailable',
  'port-taken',
  'configuration-broken',
  'old-format-broken',
  'data-unreadable',
  'disk-full',
  'old-incarnation',
  'queue-type-conflict',
  'login-refused',
  'guest-refused',
  'vhost-refused'
] as const
export type Problem = (typeof problemWords)[number]

/**
 * These patterns match messages of RabbitMQ 3.8 to 4.x and Erlang 24 to 27. They match only parts of lines, because
 * whole lines differ between versions.
 */
const signs: Readonly<Record<Problem, string>> = {
  // Connections of erl_call, whose node is called c123, do not matter.
  'cookie-rejected':
    "Connection attempt from (disallowed )?node '?(rabbit|rabbitmqcli-[0-9]*-rabbit)@[^ ]*( rejected)?|Erlang distribution failed",
  'cookie-mode': 'ookie file .* must be accessible by owner only',
  'cookie-unreadable': 'reading .*erlang\\.cookie: eacces',
  'name-unresolved': 'epmd.*(nxdomain|non-existing domain)|[Cc]an.?t resolve|unable to resolve',
  'epmd-unreachable': 'epmd.*address \\(cannot connect',
  'name-taken': 'node with name .* is already running',
  'inconsistent-cluster': 'inconsistent_cluster|but .* disagrees',
  'waiting-for-tables': 'Waiting for Mnesia tables|timeout_waiting_for_tables|Waiting for Khepri leader',
  partitioned: 'running_partitioned_network|inconsistent_database',
  minority: 'minority/secondary status detected|Cluster minority',
  'address-unavailable': 'eaddrnotavail|address not available',
  'port-taken': 'eaddrinuse|address already in use|distribution port .* is in use',
  'configuration-broken':
    'unknown variable|[Ff]ailed to (load|parse|prepare) .*config|failed_to_prepare_configuration|Error preparing configuration|Conf file .*(parse|syntax)',
  // A file with this name has to contain Erlang terms.
  'old-format-broken': 'Failed to load .*rabbitmq\\.config"',
  'data-unreadable': 'rabbitmq/mnesia.*(eacces|permission denied)',
  'disk-full': 'enospc|no space left',
  'old-incarnation': 'in an old incarnation',
  'queue-type-conflict': 'inequivalent arg',
  'login-refused': 'PLAIN login refused: user .* invalid credentials|login refused: user .* - invalid',
  'guest-refused': 'can only connect via localhost',
  'vhost-refused': 'access to vhost .* refused|vhost [^ ]+ not found'
}

const anySign = Object.values(signs).join('|')

/** This section prints the lines of the logs with known errors, and the errors of the last starts. */
export const logSection: ProbeSection = {
  explains: true,
  command: script('systems/rabbitmq/errors.sh', { text: quote(anySign), shown: 'PATTERN' }),
  excerpt: (output) =>
    partsOf(output)
      .known.filter((line) => !/^(?:now|file) \d+$/.test(line))
      .slice(-10)
      .join('\n')
}

/** The line `errors` separates the lines with known errors from the lines about the last starts. */
const partsOf = (output: string): { readonly known: readonly string[]; readonly starts: readonly string[] } => {
  const [known = '', ...starts] = output.split(/^errors$/m)
  return { known: splitLines(known), starts: splitLines(starts.join('errors')) }
}

/** Older lines do not describe the present. */
const recentSeconds = 180

export interface Log {
  /** These errors are from the last three minutes and since the last start. An older error may be fixed. */
  readonly problems: readonly Problem[]
  readonly startErrors: readonly string[]
}

/**
 * Reads the log. The result is undefined if the log is not understood.
 * @param relevant is the number of seconds for which known errors matter
 * @param startedAgo is the number of seconds since the last start
 */
export const readLog = ({ output, exitCode }: SectionOutput, relevant: number, startedAgo: number): Log | undefined => {
  const { known, starts } = partsOf(output)
  const now = Number(/^now (\d{1,12})$/.exec(known[0] ?? '')?.[1] ?? Number.NaN)
  if (exitCode !== 0 || !Number.isFinite(now)) return undefined
  return { problems: problemsIn(known, now, relevant), startErrors: readStartErrors(starts, now, startedAgo) }
}

/** A line without a time has the time of its `file`, of which the section only prints the last start. */
const problemsIn = (lines: readonly string[], now: number, startedAgo: number): readonly Problem[] => {
  // Two seconds are added, because the times of the log and of systemd are rounded.
  const since = now - Math.min(recentSeconds, startedAgo + 2)
  const found = new Set<Problem>()
  let written = 0
  for (const line of lines.slice(1)) {
    const file = /^file (\d{1,12})$/.exec(line)?.[1]
    if (file !== undefined) written = Number(file)
    const stamp = /^(\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d)\.\d+([+-]\d\d:\d\d)/.exec(line)
    const at = stamp === null ? written : Date.parse(`${stamp[1]}T${stamp[2]}${stamp[3]}`) / 1000
    if (at >= since) for (const word of problemWords) if (patterns[word].test(line)) found.add(word)
  }
  // The broker calls both a broken configuration.
  if (found.has('old-format-broken')) found.delete('configuration-broken')
  return problemWords.filter((word) => found.has(word))
}

const patterns = Object.fromEntries(problemWords.map((word) => [word, new RegExp(signs[word])])) as Readonly<
  Record<Problem, RegExp>
>
