import type * as z from 'zod'
import type { Locale } from '../i18n/locales.ts'
import type { ProbeContext } from './context.ts'
import type { Shell } from './shell.ts'

/**
 * The output of a section on one controller may be hostile. So parsers limit its length, and code that shows the output
 * removes control sequences.
 */
export interface SectionOutput {
  readonly output: string
  readonly exitCode: number
}

/** A fact is `undefined` if the probe looked and found no value, such as the memory limit of a stopped service. */
export type FactScalar = string | number | boolean
export type FactValue = FactScalar | readonly FactScalar[] | undefined

export type Facts<T> =
  /** The learner has not started with this system: the package or file is absent. */
  | { readonly kind: 'absent' }
  | {
      readonly kind: 'known'
      readonly facts: T
      readonly changedSecondsAgo?: number
      /** The time of the last change is unknown. `changedSecondsAgo` is then 0, so grading waits all of `within`. */
      readonly isUndated?: true
      /** These sections were not understood, or these facts depend on such sections. Their facts count as unknown. */
      readonly lost?: readonly string[]
    }
  /** The controller did not answer, or the parser did not understand the answer. This result never passes. */
  | { readonly kind: 'unknown'; readonly reason: UnknownReason }
  | TooLarge

/** A section reads at most this many bytes of a configuration file. */
export interface FileLimit {
  readonly file: string
  readonly bytes: number
}

/** A file has reached its limit, so its end was not read. */
export interface TooLarge extends FileLimit {
  readonly kind: 'unknown'
  readonly reason: 'too-large'
}

/** Facts can be unknown for these reasons. The texts are in the catalogues (`check.unknown`). */
export const unknownReasons = [
  'machine-stopped',
  'machine-frozen',
  'machine-absent',
  'time-out',
  'no-answer',
  'not-understood'
] as const
export type UnknownReason = (typeof unknownReasons)[number]

export interface EvidenceSource {
  readonly command: string
  readonly output: string
}

/** A step is POSIX shell text that only reads. A program that may hang runs under `timeout`. */
export type Step = Shell | ((context: ProbeContext) => Shell)

export const resolveStep = (step: Step, context: ProbeContext): Shell =>
  typeof step === 'function' ? step(context) : step

/** These commands run once for all sections. A section that `uses` one finds its output in `$sockets` or the like. */
export const sharedCommands = {
  sockets: 'ss -Hltunp',
  processes: 'ps -e -o comm=,stat='
} as const

/**
 * A section is one command of a probe, with the steps around it. The parser gets the output of all steps but `find`,
 * and the exit code of the last step that ran. People see the command and its output as evidence.
 */
export interface ProbeSection {
  /** The section ends here if this step fails or exits. */
  readonly before?: Step
  /** Later steps have this step's output as `$found`. The section ends here if the step fails or prints nothing. */
  readonly find?: Step
  readonly command: Step
  /** This step runs whatever the command's exit code was, and has that code as `$code`. */
  readonly after?: Step
  readonly uses?: keyof typeof sharedCommands
  /** The section may wait for the network, so it runs at the same time as other such sections. */
  readonly waits?: true
  /** The mask is a function of `src/base/secrets` that fits the format of the output. The default is `maskLogins`. */
  readonly mask?: (output: string) => string
  /** A command that cuts a file off names its limit here. With `head -v`, the limit holds for each named file. */
  readonly limit?: FileLimit
  /** Shortens the command's output for people. The function may only leave text out. */
  readonly excerpt?: (output: string) => string
  /** If the output lacks this pattern, the parser takes the facts from the named section, so people see that section. */
  readonly fallback?: { readonly without: RegExp; readonly section: string }
  /**
   * The section only explains failures: it runs after a check has failed, or when a check expects one of its facts.
   * Otherwise the parser gets `notRun`.
   */
  readonly explains?: true
}

/** A program that took too long has the exit code of timeout(1), or the code of a killed program. */
export const timedOut = [124, 137]

/** The parser gets this output for a section that did not run. */
export const notRun: SectionOutput = { output: '', exitCode: 0 }

/** Parses the output of a section that explains failures; `before` is the result if the section did not run. */
export const readIfRun = <T, N>(section: SectionOutput, read: (section: SectionOutput) => T, before: N): T | N =>
  section === notRun ? before : read(section)

/** The schemas of the facts are grouped by the section whose output shows the facts. */
type FactGroups<S extends string> = { readonly [section in S]?: z.ZodRawShape }

/** This type turns a union into an intersection. */
type AllOf<T> = (T extends unknown ? (one: T) => void : never) extends (all: infer A) => void ? A : never

type Shape<G> =
  AllOf<NonNullable<G[keyof G]>> extends infer A ? (A extends z.ZodRawShape ? { [K in keyof A]: A[K] } : never) : never

/** The name of a fact does not include the id of its probe. */
export type FactName<P extends { readonly facts: object }> = Extract<keyof Shape<P['facts']>, string>

/** These texts of a probe are in one language. */
export interface ProbeWords<Name extends string = string> {
  /** The name of a yes-or-no fact is a statement, such as `MariaDB is active`. */
  readonly names: Readonly<Record<Name, string>>
  /** A negation is the opposite statement, for a yes-or-no fact that checks expect to be true. */
  readonly negations?: Readonly<Partial<Record<Name, string>>>
  /** These texts stand for the values of facts that have a fixed set of values. */
  readonly values?: Readonly<Record<string, string>>
}

/** A health sign shows that a clustered service works. Its process may run while it still waits for other nodes. */
export interface HealthSign<Name extends string = string> {
  /** The service is a systemd unit, without `.service`. */
  readonly service: string
  /** The fact has this value on a healthy node. */
  readonly sign: readonly [fact: Name, value: string | boolean]
  /** These facts have to reach their earlier value again before the service counts as recovered. */
  readonly same: readonly Name[]
}

/**
 * Error output is a system's own message about a failure: the output of its validator, or the first error since its
 * last start. It is shown word for word if a fact in `explains` failed, so it helps with faults that no diagnosis
 * knows.
 */
export interface ErrorOutput<Name extends string = string> {
  /** This fact has a text, or a list of lines. Its section only explains failures. */
  readonly fact: Name
  readonly explains: readonly Name[]
  /** The output is also shown if these facts are as expected. Its section then has to run for every check. */
  readonly always?: true
}

/** A sign says what a system is doing while it changes. The texts are in the catalogues (`check.progress`). */
export type ProgressSign = 'start' | 'state-transfer' | 'election' | 'measurement'

/** A system leaves such a state by itself, so a failed check waits. The start of a unit needs no entry. */
export interface Transition<Name extends string = string> {
  readonly sign: ProgressSign
  readonly when: { readonly [fact in Name]?: FactValue }
  /** With these facts, the system does not leave the state by itself. */
  readonly unless?: Transition<Name>['when']
}

/** The lines of these options in a probe's files are shown if a fact in `explains` failed. */
export interface OptionGroup<Name extends string = string> {
  /** A name is the start of a line, with the section if needed: `bind-address`, `timeout client`, `[cache] enabled`. */
  readonly names: readonly string[]
  /** In a file with indented blocks, only the blocks with a line that matches this pattern count. */
  readonly block?: RegExp
  readonly explains: readonly Name[]
}

/**
 * A probe has everything that Quorate knows about one system: the read-only commands for a controller, in named
 * sections, the parser of their output, and the texts. Checks write a fact as `ID.NAME`.
 */
export interface Probe<Id extends string, S extends string, G extends FactGroups<S>> {
  readonly id: Id
  readonly words: Readonly<Record<Locale, ProbeWords<Extract<keyof Shape<G>, string>>>>
  /**
   * These shell patterns match the configuration files that learners edit. Submissions contain the files, so leave out
   * files with keys or certificates.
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
   * These sections look for packages and processes. If they find nothing of the system, the other sections do not run,
   * and their output is empty.
   */
  readonly absentWithout?: readonly NoInfer<S>[]
  /** This section is shown as evidence when the system is absent. */
  readonly absenceShownBy: NoInfer<S>
  readonly parse: (
    sections: Readonly<Record<S, SectionOutput>>,
    context: ProbeContext
  ) => Facts<z.infer<z.ZodObject<Shape<G>>>>
}

/** A system may have a row in the live view, which `live/live-system.ts` describes. */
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

/** A parser returns this result for output that it does not understand. */
export const notUnderstood = { kind: 'unknown', reason: 'not-understood' } as const

/** Builds the property `lost` of known facts from lists of sections and facts. A list that is `false` is skipped. */
export const markLost = (...lists: readonly (readonly string[] | false)[]): { readonly lost?: readonly string[] } => {
  const lost = lists.flatMap((names) => names || [])
  return lost.length === 0 ? {} : { lost }
}

/** Makes an excerpt of the lines that match a pattern. */
export const keepLines =
  (pattern: RegExp) =>
  (output: string): string =>
    splitLines(output)
      .filter((line) => pattern.test(line))
      .join('\n')

export const splitLines = (output: string): readonly string[] => output.split(/\r?\n/)
