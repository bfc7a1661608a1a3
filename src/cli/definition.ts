import type { Messages } from '../i18n/messages.ts'
import type { CommandHandler } from './context.ts'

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
  readonly hidden?: true
  readonly isDefault?: true
  /** Everything after the first argument belongs to another program, options included. */
  readonly passThrough?: true
  readonly subcommands?: readonly CommandDefinition[]
  /** Loads the module only when the command is called. The handler gets the arguments, then the options. */
  readonly load?: () => Promise<CommandHandler<never[]>>
}
