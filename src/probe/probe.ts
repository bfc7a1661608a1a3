import type * as z from 'zod'
import type { Locale } from '../i18n/locales.ts'
import type { ProbeContext } from './context.ts'
import type { Shell } from './shell.ts'

/**
 * The output of one section on one controller. Its text may be hostile: parsers limit its length, and code that shows
 * it removes control sequences.
 */
export interface SectionOutput {
  readonly output: string
  readonly exitCode: number
}

/**
 * The value of one fact. `undefined`: the probe looked and found none, such as the memory limit of a stopped service.
 */
export type FactScalar = string | number | boolean
export type FactValue = FactScalar | readonly FactScalar[] | undefined

/** The result of a probe on one controller. */
export type Facts<T> =
  /** The learner has not started this: the package or file is absent. */
  | { readonly kind: 'absent' }
  | {
      readonly kind: 'known'
      readonly facts: T
      readonly changedSecondsAgo?: number
      /** Nothing tells when it changed. `changedSecondsAgo` is 0 then, so that grading waits for all of a check's `within`. */
      readonly isUndated?: true
      /** Sections that were not understood, and single facts that depend on them. These facts are unknown, whatever their value. */
      readonly lost?: readonly string[]
    }
  /** The controller did not answer, or the parser did not understand the answer. Never counts as a pass. */
  | { readonly kind: 'unknown'; readonly reason: UnknownReason }
  | TooLarge

/** The most bytes of a configuration file that a section reads. */
export interface FileLimit {
  readonly file: string
  readonly bytes: number
}

/** A file has reached its limit, so its end was not read. */
export interface TooLarge extends FileLimit {
  readonly kind: 'unknown'
  readonly reason: 'too-large'
}

/** Why facts are unknown. The texts are in the catalogues (`check.unknown`). */
export const unknownReasons = [
  'machine-stopped',
  'machine-frozen',
  'machine-absent',
  'time-out',
  'no-answer',
  'not-understood'
] as const
export type UnknownReason = (typeof unknownReasons)[number]

/** A command and its output, shown as evidence for a fact. */
export interface EvidenceSource {
  readonly command: string
  readonly output: string
}

/** POSIX shell text that only reads. A program that may hang runs under `timeout`. */
export type Step = Shell | ((context: ProbeContext) => Shell)

export const resolveStep = (step: Step, context: ProbeContext): Shell =>
  typeof step === 'function' ? step(context) : step

/** Commands that run once for all sections. A section that `uses` one finds its output in the variable of that name. */
export const sharedCommands = {
  sockets: 'ss -Hltunp',
  processes: 'ps -e -o comm=,stat='
} as const

/**
 * One command of a probe, with the steps around it. The parser gets the output of all steps but `find`, and the exit code
 * of the last one that ran. People see the command and its output as evidence.
 */
export interface ProbeSection {
  /** The section ends here if this fails or exits. */
  readonly before?: Step
  /** Its output is `$found` in the later steps. The section ends here if it fails or prints nothing. */
  readonly find?: Step
  readonly command: Step
  /** Runs whatever the exit code of the command was, which is `$code`. */
  readonly after?: Step
  readonly uses?: keyof typeof sharedCommands
  /** It may wait for the network, so it runs at the same time as other such sections. */
  readonly waits?: true
  /** A function of `src/secrets`, for the format of the output. The default is `maskLogins`. */
  readonly mask?: (output: string) => string
  /** For a command that cuts a file off. With `head -v`, the limit holds for each file that the output names. */
  readonly limit?: FileLimit
  /** Shortens the command's output for people. It may only leave text out. */
  readonly excerpt?: (output: string) => string
  /**
   * The section only explains failures: it runs after a check has failed, or when a check expects one of its facts.
   * Otherwise the parser gets `notRun`.
   */
  readonly explains?: true
}

/** The exit codes of a program that took too long: of timeout(1), and of one that was killed. */
export const timedOut = [124, 137]

/** The output of a section that did not run. */
export const notRun: SectionOutput = { output: '', exitCode: 0 }

/** Parses the output of a section that explains failures; `before` is the result if the section did not run. */
export const readIfRun = <T, N>(section: SectionOutput, read: (section: SectionOutput) => T, before: N): T | N =>
  section === notRun ? before : read(section)

/** The schemas of the facts, grouped by the section whose output shows them. */
type FactGroups<S extends string> = { readonly [section in S]?: z.ZodRawShape }

/** Turns a union into an intersection. */
type AllOf<T> = (T extends unknown ? (one: T) => void : never) extends (all: infer A) => void ? A : never

/** The schemas of all groups together. */
type Shape<G> =
  AllOf<NonNullable<G[keyof G]>> extends infer A ? (A extends z.ZodRawShape ? { [K in keyof A]: A[K] } : never) : never

/** The names of the facts of a probe, without its id. */
export type FactName<P extends { readonly facts: object }> = Extract<keyof Shape<P['facts']>, string>

/** The texts of a probe in one language. */
export interface ProbeWords<Name extends string = string> {
  /** The name of each fact. That of a yes-or-no fact is a statement, such as `MariaDB is active`. */
  readonly names: Readonly<Record<Name, string>>
  /** The opposite statement, for the yes-or-no facts that checks expect to be true. */
  readonly negations?: Readonly<Partial<Record<Name, string>>>
  /** Texts for the values of facts that have a fixed set of them. */
  readonly values?: Readonly<Record<string, string>>
}

/** How to tell that a clustered service works: its process may run while it still waits for other nodes. */
export interface HealthSign<Name extends string = string> {
  /** The systemd unit, without `.service`. */
  readonly service: string
  /** A fact, and its value on a healthy node. */
  readonly sign: readonly [fact: Name, value: string | boolean]
  /** Facts that have to reach their earlier value again before the service counts as recovered. */
  readonly same: readonly Name[]
}

/**
 * A system's own message about a failure: the output of its validator, or the first error since its last start. It is
 * shown word for word where one of the facts in `explains` failed, so it helps with faults that no diagnosis knows.
 */
export interface ErrorOutput<Name extends string = string> {
  /** A fact with a text, or with a list of lines. Its section only explains failures. */
  readonly fact: Name
  readonly explains: readonly Name[]
  /** It is also shown where these facts are as expected. Its section has to run for every check then. */
  readonly always?: true
}

/** What a system does while it is on its way. The texts are in the catalogues (`check.progress`). */
export type ProgressSign = 'start' | 'state-transfer' | 'election' | 'measurement'

/** A state that a system leaves by itself, so a failed check waits for it. That of a unit which starts needs no entry. */
export interface Transition<Name extends string = string> {
  readonly sign: ProgressSign
  readonly when: { readonly [fact in Name]?: FactValue }
  /** With these facts, the system does not leave the state by itself. */
  readonly unless?: Transition<Name>['when']
}

/** Options in the files of a probe. Their lines are shown where one of the facts in `explains` failed. */
export interface OptionGroup<Name extends string = string> {
  /** As a line begins, with the section where that matters: `bind-address`, `timeout client`, `[cache] enabled`. */
  readonly names: readonly string[]
  /** In a file with indented blocks: only those with a line that matches. */
  readonly block?: RegExp
  readonly explains: readonly Name[]
}

/**
 * Everything that Quorate knows about one system: the read-only commands for a controller, in named sections, the
 * parser of their output, and the texts. Checks write a fact as `ID.NAME`.
 */
export interface Probe<Id extends string, S extends string, G extends FactGroups<S>> {
  readonly id: Id
  readonly words: Readonly<Record<Locale, ProbeWords<Extract<keyof Shape<G>, string>>>>
  /**
   * Configuration files that learners edit, as shell patterns. Submissions contain them, so leave out files with keys
   * or certificates.
   */
  readonly files?: readonly string[]
  /** The system runs on only some controllers, so its files and the packages that come with it differ between them. */
  readonly onSomeNodes?: { readonly dependencies: readonly string[] }
  readonly health?: HealthSign<Extract<keyof Shape<G>, string>>
  readonly transitions?: readonly Transition<Extract<keyof Shape<G>, string>>[]
  readonly errorOutput?: readonly ErrorOutput<Extract<keyof Shape<G>, string>>[]
  readonly options?: readonly OptionGroup<Extract<keyof Shape<G>, string>>[]
  readonly sections: Readonly<Record<S, ProbeSection>>
  readonly facts: G
  /**
   * Sections about packages and processes. If they find nothing of the system, the other sections do not run and their
   * output is empty.
   */
  readonly absentWithout?: readonly NoInfer<S>[]
  /** The section that is shown as evidence when the system is absent. */
  readonly absenceShownBy: NoInfer<S>
  readonly parse: (
    sections: Readonly<Record<S, SectionOutput>>,
    context: ProbeContext
  ) => Facts<z.infer<z.ZodObject<Shape<G>>>>
}

/** The system's row in the live view, if it has one: `live/live-system.ts`. */
interface Live<L extends object> {
  readonly live?: L
}

/** Checks a probe and infers its types. */
export const defineProbe = <
  Id extends string,
  S extends string,
  const G extends FactGroups<S>,
  L extends object = never
>(
  probe: Probe<Id, S, G> & Live<L>
): Probe<Id, S, G> & Live<L> => probe

/** The result for output that the parser does not understand. */
export const notUnderstood = { kind: 'unknown', reason: 'not-understood' } as const

/** The property `lost` of known facts, from lists of sections and facts. A list counts if it is not `false`. */
export const lose = (...lists: readonly (readonly string[] | false)[]): { readonly lost?: readonly string[] } => {
  const lost = lists.flatMap((names) => names || [])
  return lost.length === 0 ? {} : { lost }
}

/** Makes an excerpt of the lines that match a pattern. */
export const linesLike =
  (pattern: RegExp) =>
  (output: string): string =>
    splitLines(output)
      .filter((line) => pattern.test(line))
      .join('\n')

/** Splits output into lines, whichever line ends it has. */
export const splitLines = (output: string): readonly string[] => output.split(/\r?\n/)
