import { type ProbeSection, type SectionOutput, splitLines } from '../../probe.ts'

/** These errors in the server's log have the same messages in all versions. */
export const problemWords = [
  'no-primary-view',
  'unsafe-bootstrap',
  'other-cluster-name',
  'address-not-own',
  'port-in-use',
  'state-transfer-failed',
  'provider-missing',
  'provider-options',
  'binlog-format',
  'unknown-option',
  'disk-full',
  'data-locked',
  'data-denied',
  'start-timed-out',
  'transfer-port-taken',
  'encryption-differs',
  'inconsistent',
  'conflicting-primaries'
] as const
export type Problem = (typeof problemWords)[number]

const patterns: Readonly<Record<Problem, RegExp>> = {
  'no-primary-view': /failed to reach primary view|Failed to open channel .*Connection timed out/,
  'unsafe-bootstrap': /It may not be safe to bootstrap the cluster/,
  'other-cluster-name': /handshake failed, my group: '.{0,100}', peer group: '/,
  'address-not-own': /Cannot assign requested address/,
  'port-in-use': /Bind on TCP\/IP port\. Got error: 98\b/,
  'state-transfer-failed':
    /Will never receive state|State transfer to .{0,80} failed|SST failed|failed on donor|Application state transfer failed/,
  // "Failed to load provider" is no sign of it: that line ends every failed start of the provider.
  'provider-missing': /wsrep_load\(\): dlopen\(\)/,
  'provider-options': /Unrecognized parameter '|Bad value .{0,100} for parameter/,
  'binlog-format': /Only binlog_format\s*= 'ROW' is currently supported/,
  'unknown-option': /unknown (?:variable|option) '/,
  'disk-full': /No space left on device|Errcode: 28\b|Disk is full/i,
  'data-locked': /Unable to lock \.\/ibdata1|Can't lock aria control file/,
  'data-denied': /Errcode: 13\b|\(errno: 13\b|Operating system error number 13\b|state file.*\b13 \(Permission denied/,
  'start-timed-out': /start operation timed out/,
  'transfer-port-taken': /(?:rsync|socat).{0,50} (?:terminated unexpectedly|has been taken)/,
  'encryption-differs': /wrong version number/,
  inconsistent: /Inconsistency detected|inconsistent with group|Node consistency compromised/,
  'conflicting-primaries': /conflicting prims/
}

/**
 * After these lines earlier errors no longer matter: the node has joined the cluster, or was started or stopped by
 * hand.
 */
const fresh = /: (?:Starting|Stopped) (?:mariadb|mysql)\S*|Synchronized with group, ready for connections/

/** This line marks an automatic restart by systemd, after which earlier errors still matter. */
const automaticRestart = /: Scheduled restart job/

/** These lines mark a change of the cluster: a node joined, left or finished a state transfer. */
const change = /New COMPONENT:|Synchronized with group|Shifting .{3,60} -> |view\(view_id/

/** An error about another node matters for this many seconds. A running server logs each attempt to connect. */
const recent = 30

/** This pattern for `grep -E` keeps the lines that matter, so that less is transferred. */
const relevant =
  'ERROR|rsync: |timed out|Unrecog|has been taken|unexpectedly|wrong version|Errcode|started on donor|[Ff]ail|not found|No such|safe|COMPONENT|Synchronized|Shifting|systemd|space left|nconsisten|handshake|lock|unknown|denied|assign|in use|prim view|conflicting prims'

/** This section prints the last lines of the server's log, with their times. */
export const logSection: ProbeSection = {
  explains: true,
  before: 'date +%s',
  command: `timeout 2 journalctl -u mariadb -n 400 -o short-unix --no-hostname -q --no-pager | grep -E '${relevant}' | cut -c 1-400`,
  excerpt: (output) =>
    splitLines(output)
      .filter((line) => /\[(?:ERROR|Warning)\]|failed|New COMPONENT|Synchronized|Shifting/.test(line))
      .slice(-20)
      .join('\n')
}

export interface Log {
  readonly problems: readonly Problem[]
  /** These errors, word for word, are the first of the last start that had errors. */
  readonly errors: readonly string[]
  /** The last full copy that this node gave to another node failed with this message of the copying program. */
  readonly donorError: string | undefined
  /** The cluster last changed this many seconds ago. The value is undefined if the log has no change. */
  readonly changedSecondsAgo: number | undefined
}

export const nothingLogged: Log = { problems: [], errors: [], donorError: undefined, changedSecondsAgo: undefined }

/** These errors only say that other errors have ended the start. */
const consequence = /\[ERROR\] (?:Aborting|WSREP: Failed to load provider|WSREP: Failed to create a new provider .*)$/

/** Only two errors are shown: the first error is the cause, and the next error may say more about it. */
const maxErrors = 2

/** Finds the first errors of the last start that had errors. */
const firstErrors = (lines: readonly string[]): readonly string[] => {
  const starts = lines.flatMap((line, at) => (/: Starting (?:mariadb|mysql)\S*/.test(line) ? [at] : []))
  const attempts = [0, ...starts].map((from, at) => lines.slice(from, starts[at]))
  const errors = attempts.map((attempt) =>
    attempt.filter((line) => /\[ERROR\]|: rsync: /.test(line) && !consequence.test(line)).map(withoutTime)
  )
  return [...new Set(errors.findLast((some) => some.length > 0) ?? [])].slice(0, maxErrors)
}

/** A donor's failure matters for this many seconds, because a restarted joiner asks only every few minutes. */
const recentTransfer = 600

/** Finds the first error of the last ended transfer from this node, if that transfer failed. */
const errorOfDonor = (entries: readonly { readonly text: string; readonly age: number | undefined }[]) => {
  const ended = entries.findLastIndex(({ text }) =>
    /Shifting DONOR\/DESYNCED -> JOINED|State transfer to .* complete/.test(text)
  )
  const begun = entries.findLastIndex(({ text }, at) => at < ended && /[SI]ST started on donor/.test(text))
  if (begun < 0 || (entries[ended]?.age ?? Number.POSITIVE_INFINITY) > recentTransfer) return undefined
  const lines = entries.slice(begun, ended).map(({ text }) => withoutTime(text))
  return lines.find((line) => /^rsync: /.test(line)) ?? lines.find((line) => /^WSREP_SST: \[ERROR\]/.test(line))
}

/** Removes the journal's time, the name of the program, and the server's own time from a line. */
const withoutTime = (line: string): string =>
  line.replace(/^\d+\.\d+ [^:]{1,60}: /, '').replace(/^\d{4}-\d\d-\d\d +\d{1,2}:\d\d:\d\d \d+ /, '')

export const readLog = ({ output, exitCode }: SectionOutput): Log | undefined => {
  const [first = '', ...lines] = splitLines(output)
  if (exitCode !== 0 || !/^\d{9,12}$/.test(first)) return undefined
  const now = Number(first)
  const entries = lines.map((line) => {
    const at = /^(\d{9,12})\.\d+ /.exec(line)?.[1]
    return { text: line, age: at === undefined ? undefined : Math.max(0, now - Number(at)) }
  })
  const start = entries.findLastIndex(
    ({ text }, at) =>
      fresh.test(text) && !lines.slice(Math.max(0, at - 3), at).some((line) => automaticRestart.test(line))
  )
  const since = entries.slice(start + 1)
  const isInLog = (problem: Problem): boolean =>
    (problem === 'other-cluster-name' ? entries.filter(({ age }) => age !== undefined && age <= recent) : since).some(
      ({ text }) => patterns[problem].test(text)
    )
  return {
    problems: problemWords.filter(isInLog),
    donorError: errorOfDonor(entries),
    errors: firstErrors(since.map(({ text }) => text)),
    changedSecondsAgo: entries.findLast(({ text }) => change.test(text))?.age
  }
}
