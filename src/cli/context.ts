import type { Job } from '../base/job.ts'
import type { EngineKind } from '../engines/engines.ts'
import type { Locale, Messages } from '../i18n/messages.ts'
import type { Home } from '../progress/store/home.ts'
import type { Paint } from '../render/terminal/paint.ts'
import type { TestbedContext } from '../testbed/machines/session.ts'

/** Every command gets the global options, the terminal and the ways to print through this context. */
export interface CliContext {
  readonly messages: Messages
  readonly locale: Locale
  readonly home: Home
  readonly courseFolder: string
  /** This flag is true if `--course` was given. */
  readonly isCourseNamed: boolean
  readonly engine: EngineKind | undefined
  readonly json: boolean
  /** `--yes` skips questions. */
  readonly yes: boolean
  /** A long report is cut to one screen in a terminal, unless `--verbose` is given. */
  readonly brief?: boolean
  readonly verbose?: boolean
  /** This flag is true if standard input and standard output are a terminal. */
  readonly interactive: boolean
  readonly paint: Paint
  /** The width is 80 without a terminal. */
  readonly columns: number
  readonly rows: number
  /** The job reports progress on standard error, and has the signal that Ctrl-C aborts. */
  readonly job: Job
  readonly lab: TestbedContext
  /** Writes to standard output. */
  readonly print: (text: string) => void
  /** Writes to standard error. */
  readonly remark: (text: string) => void
  /** Writes the one document of `--json`. */
  readonly printJson: (document: object) => void
  /** Writes a document of `--json` that is too long for one string. */
  readonly printParts: (parts: Iterable<string>) => Promise<void>
}

/** Runs a command. @returns the exit code */
export type CommandHandler<A extends readonly unknown[]> = (context: CliContext, ...args: A) => Promise<number>
