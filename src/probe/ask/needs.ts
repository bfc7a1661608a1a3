import type { ProbeContext } from '../context.ts'
import { type Ask, type ConditionalAsk, wordsOfAsks } from './asks.ts'
import { programFor } from './program.ts'
import { quote, statLine } from './shell.ts'

/**
 * Data of the machine that a section reads. Starting programs is most of the cost of a probe, so one program collects the
 * data for all sections of a script before the first section runs. Sections find them in variables and functions of the
 * shell; `$<name>_code` is the exit code.
 */
export interface Needs {
  /** Units of systemd with their ending: `unit <name>` puts the properties of one into `$block`. */
  readonly units?: readonly string[]
  /** The same for units that few machines have: systemd is asked only if the unit has a file. Otherwise `$block` is empty. */
  readonly rareUnits?: readonly string[]
  /** The same for socket units that matter only while they are enabled or active: loading one takes systemd a while. */
  readonly optionalSockets?: readonly string[]
  /** Packages, as patterns of dpkg-query: their state, name and version, a line each, in `$packages`. */
  readonly packages?: readonly string[]
  /**
   * Names of processes, as patterns of the shell: their `/proc/<pid>/stat`, a line each, in `$processes`, and the names
   * of those that a signal has stopped, with blanks around each, in `$halted`. `command_line <pid>` puts the words of a
   * command line into `$words`, a line each.
   */
  readonly processes?: readonly string[]
  /**
   * All listening sockets, as ss prints them, in `$sockets`. Those on these ports and those of `processes` have the names of
   * their programs; others may not.
   */
  readonly sockets?: readonly number[]
  /** The output of `ip -4 -oneline address show` in `$addresses`. */
  readonly addresses?: true
  /** Established TCP connections from or to these ports, as ss prints them, in `$connections`. */
  readonly connections?: readonly number[]
  /**
   * Files, and the maximum number of bytes to read of each. `text_of <path>` puts the text into `$text`. It returns 1 if there
   * is no such file, and 2 if it is not a regular file.
   */
  readonly files?: Readonly<Record<string, number>>
  /** Questions over sockets: `answer <to>` puts one answer into `$answer`. */
  readonly asks?: (context: ProbeContext) => readonly Ask[]
  /**
   * Perl code by a name, for work that would take the shell one or more programs. It returns an exit code and a text, and
   * may use the functions of `machine.ts`, `processes_named` with `processes`, and those of `sockets.ts` with `sockets`.
   * `result_of <name>` puts the text into `$result`.
   */
  readonly perl?: Readonly<Record<string, string>>
}

/** A system that may not be installed, and the patterns of packages and processes that show that it is. */
export interface System {
  readonly id: string
  readonly packages: readonly string[]
  readonly processes: readonly string[]
}

/** The needs of a section, which are collected only if `system` is present. */
export interface ConditionalNeeds {
  readonly needs: Needs
  readonly system: string | undefined
}

/** All properties of units that sections read, by the D-Bus interface that has them. */
const unitProperties = {
  Service: [
    'Restart',
    'MainPID',
    'StatusText',
    'Result',
    'NRestarts',
    'ExecMainStartTimestampMonotonic',
    'ExecStart',
    'Environment',
    'EnvironmentFiles'
  ],
  Socket: ['Listen', 'Result'],
  Unit: [
    'LoadState',
    'ActiveState',
    'SubState',
    'DropInPaths',
    'UnitFileState',
    'StateChangeTimestampMonotonic',
    'NeedDaemonReload'
  ]
} as const
export type UnitProperty = (typeof unitProperties)[keyof typeof unitProperties][number]

const propertyWords = Object.entries(unitProperties).flatMap(([kind, names]) => names.map((name) => `${kind}.${name}`))

/** A line break, as a word of the shell. */
const newline = quote('\n')

/**
 * Shell text that sets the variables of `Needs.processes`. One `cat` reads all files: a shell that opens them one by one
 * is slower.
 */
export const askProcesses = (patterns: readonly string[]): string => `processes=; halted=' '
stats=$(cat /proc/[0-9]*/stat 2>/dev/null)
set -f; IFS=${newline}
for line in $stats; do
  case $line in ${patterns.map(statLine).join('|')}) ;; *) continue ;; esac
  processes="$processes$line"${newline}
  name=\${line#*\\(}
  case \${line##*\\) } in [Tt]*) halted="$halted\${name%%\\)*} " ;; esac
done
unset IFS; set +f`

/** A text as a literal of Perl. */
export const perlText = (text: string): string => `'${text.replaceAll(/['\\]/g, '\\$&')}'`

/** The parts of a section that prints the result of Perl code: see `Needs.perl`. */
export const inPerl = (name: string, code: string, others: Needs = {}): { needs: Needs; script: () => string } => ({
  needs: { ...others, perl: { [name]: code } },
  script: () => `result_of ${name}; code=$?; printf %s "$result"; exit $code`
})

/** A script, and the data that have to be collected before it runs. */
export interface AskingScript {
  readonly needs: readonly ConditionalNeeds[]
  readonly systems: readonly System[]
  readonly context: ProbeContext
  /** Shell text that uses the data. */
  readonly text: string
  /** Limits of time and output, for collecting the data as well. */
  readonly seconds: number
  readonly bytes: number
  /** Multiplies the time limits of single requests and programs, on a slow machine. */
  readonly factor?: number
}

/** Multiplies the seconds of `timeout`, and of the option of that name. */
const withLongerTimeouts = (script: string, factor: number): string =>
  script.replace(/(?<=\btimeout (?:-k [\d.]+ )?)\d+(?= )/g, (seconds) => String(Number(seconds) * factor))

/** The shell command that collects the data and runs the script. Its exit code is that of the script, or 124 for a time-out. */
export const askingCommand = ({ needs, systems, context, text, seconds, bytes, factor = 1 }: AskingScript): string => {
  const all = <T>(of: (one: Needs) => readonly T[] | undefined): readonly T[] => [
    ...new Set(needs.flatMap((one) => of(one.needs) ?? []))
  ]
  /** The systems of the sections that have a need. */
  const systemsWith = (has: (one: Needs) => unknown): readonly string[] => [
    ...new Set(needs.filter((one) => has(one.needs)).map(({ system }) => system ?? ''))
  ]
  const unitsOf = (one: Needs): readonly string[] => [
    ...(one.units ?? []),
    ...(one.rareUnits ?? []),
    ...(one.optionalSockets ?? [])
  ]
  const whenAsked = (unit: string): string =>
    all((one) => one.units).includes(unit)
      ? 'always'
      : all((one) => one.rareUnits).includes(unit)
        ? 'has-file'
        : 'in-use'
  const units = all(unitsOf).map(
    (unit): Row => ['unit', unit, whenAsked(unit), ...systemsWith((one) => unitsOf(one).includes(unit))]
  )
  const files = new Map(all((one) => Object.entries(one.files ?? {})))
  const asks = needs.flatMap(({ needs: one, system }) =>
    (one.asks?.(context) ?? []).map(
      (ask): ConditionalAsk => ({ ask: { ...ask, seconds: ask.seconds * factor }, system })
    )
  )
  const ifAny = (kind: string, words: readonly string[]): Row[] => (words.length === 0 ? [] : [[kind, ...words]])
  const rows: readonly Row[] = [
    ...ifAny(
      'packages',
      all((one) => one.packages)
    ),
    ...ifAny(
      'processes',
      all((one) => one.processes)
    ),
    ...systems.map((system): Row => ['system', system.id, system.packages.join(' '), system.processes.join(' ')]),
    ...(needs.some((one) => one.needs.sockets) ? [['sockets', ...all((one) => one.sockets).map(String)] as const] : []),
    ...(needs.some((one) => one.needs.addresses) ? [['addresses'] as const] : []),
    ...ifAny('connections', all((one) => one.connections).map(String)),
    ...units,
    ...ifAny('properties', units.length > 0 ? propertyWords : []),
    ...[...files].map(([path, most]): Row => ['file', path, String(most)]),
    ...wordsOfAsks(asks).map((words): Row => ['ask', ...words]),
    ...[...new Map(all((one) => Object.entries(one.perl ?? {})))].map(
      ([name, code]): Row => ['perl', name, withLongerTimeouts(code, factor), ...systemsWith((one) => one.perl?.[name])]
    )
  ]
  const words = rows.flatMap(([kind, ...rest]) => [kind, String(rest.length), ...rest])
  return `perl -e ${quote(
    programFor(
      rows.map(([kind]) => kind),
      2 * factor
    )
  )} -- ${[String(seconds), String(bytes), withLongerTimeouts(text, factor), ...words].map(quote).join(' ')}`
}

/** One need for `program.ts`: its kind, and the words that it takes. */
type Row = readonly [kind: string, ...words: string[]]
