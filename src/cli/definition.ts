import type { Messages } from '../i18n/messages.ts'
import type { CommandHandler } from './context.ts'

/** A command reads a file, writes a file, or fills in a table that exists. */
type FileUse = 'read' | 'write' | 'fill'

export interface NamedFile {
  /** The name is an option, such as `--out`, or the command whose argument the path is. */
  readonly name: string
  readonly path: string
  readonly use: FileUse
}

export interface OptionDefinition {
  /** The flags have commander's syntax: `-y, --yes`, `--out <file>`. */
  readonly flags: string
  /** The help text has this key in `cli.options` of the message catalogues. */
  readonly help: keyof Messages['cli']['options']
  /** These options cannot be combined with this option. */
  readonly conflicts?: readonly string[]
  /** Only these values are allowed. */
  readonly choices?: readonly string[]
  readonly required?: true
  /** A `<file>`, `<path>` or `<dir>` is read, unless this key names another use. */
  readonly use?: FileUse
}

export interface CommandDefinition {
  /**
   * The name and the arguments have commander's syntax. Completion uses the names of arguments and options:
   * `lab`, `task`, `node`, `snapshot`, `shell`, `file`, `path` and `dir`.
   */
  readonly syntax: string
  /** The help text has this key in `cli.commands` of the message catalogues. */
  readonly help: keyof Messages['cli']['commands']
  readonly options?: readonly OptionDefinition[]
  /** An argument `file`, `path` or `dir` is read, unless this key names another use. */
  readonly use?: FileUse
  readonly hidden?: true
  readonly isDefault?: true
  /** Everything after the first argument belongs to another program, options included. */
  readonly passThrough?: true
  readonly subcommands?: readonly CommandDefinition[]
  /** Loads the module only when the command is called. The handler gets the arguments, then the options. */
  readonly load?: () => Promise<CommandHandler<never[]>>
}
