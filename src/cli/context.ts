import type { Job } from '../common/job.ts'
import type { EngineKind } from '../engine/engines.ts'
import type { Locale, Messages } from '../i18n/messages.ts'
import type { TestbedContext } from '../lab/machines/session.ts'
import type { Home } from '../lab/store/home.ts'
import type { Paint } from '../terminal/paint.ts'

/** The global options, the terminal and ways to print, for every command. */
export interface CliContext {
  readonly messages: Messages
  readonly locale: Locale
  readonly home: Home
  readonly courseFolder: string
  /** Whether `--course` was given. */
  readonly isCourseNamed: boolean
  readonly engine: EngineKind | undefined
  readonly json: boolean
  /** `--yes`: skip questions. */
  readonly yes: boolean
  /** Whether a long report is cut to one screen: in a terminal, without `--verbose`. */
  readonly brief?: boolean
  /** `--verbose` */
  readonly verbose?: boolean
  /** Whether standard input and output are a terminal. */
  readonly interactive: boolean
  readonly paint: Paint
  /** Width of the terminal; 80 without one. */
  readonly columns: number
  readonly rows: number
  /** Progress on standard error, and the signal that Ctrl-C aborts. */
  readonly job: Job
  readonly lab: TestbedContext
  /** Writes to standard output. */
  readonly print: (text: string) => void
  /** Writes to standard error. */
  readonly remark: (text: string) => void
  /** Writes the one document of `--json`. */
  readonly printJson: (document: object) => void
  /** Writes a document of `--json` that is too long for one text. */
  readonly printParts: (parts: Iterable<string>) => Promise<void>
}

/** Runs a command. @returns the exit code */
export type CommandHandler<A extends readonly unknown[]> = (context: CliContext, ...args: A) => Promise<number>
