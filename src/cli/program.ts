import { Command, type CommanderError, Option } from 'commander'
import { callError, type QuorateError } from '../base/errors.ts'
import { findNearest } from '../base/text/nearest.ts'
import { version } from '../base/version.ts'
import type { Messages } from '../i18n/messages.ts'
import { commands } from './commands.ts'
import type { CommandHandler } from './context.ts'
import type { CommandDefinition, NamedFile, OptionDefinition } from './definition.ts'
import { type GlobalOptions, globalOptions } from './global-options.ts'
import { groupCommands } from './help-groups.ts'

interface ProgramOptions {
  readonly messages: Messages
  /** Returns the command that a person types for `quorate`, such as `npm start --`. */
  readonly invocation: () => string
  readonly columns: () => number
  /** If this word of the call names a command, no other command is defined, which shortens the start. */
  readonly firstWord?: string | undefined
  /** Prints help texts. */
  readonly print: (text: string) => void
  /** Runs the command that was called. */
  readonly execute: (
    handler: CommandHandler<never[]>,
    parameters: readonly never[],
    options: GlobalOptions,
    files: readonly NamedFile[]
  ) => Promise<void>
}

const namesFile = (syntax: string): boolean => /[<[](?:file|path|dir)\b/.test(syntax)

/** Lists the files and folders that a call names in its arguments and options. */
const listNamedFiles = ({ use = 'read', options = [] }: CommandDefinition, command: Command): readonly NamedFile[] => {
  const toPaths = (value: unknown): readonly string[] => [value ?? []].flat().map(String)
  const ofArguments = command.registeredArguments.flatMap((argument, index) =>
    namesFile(`<${argument.name()}>`) ? toPaths(command.processedArgs[index]) : []
  )
  const ofOptions = options
    .filter(({ flags }) => namesFile(flags))
    .flatMap(({ flags, use = 'read' }) => {
      const option = new Option(flags)
      return toPaths(command.getOptionValue(option.attributeName())).map((path) => ({
        name: `--${option.name()}`,
        path,
        use
      }))
    })
  return [...ofArguments.map((path) => ({ name: command.name(), path, use })), ...ofOptions]
}

/** Makes commander's parser from the tables of commands and global options, with help in the user's language. */
export const buildProgram = ({ messages, invocation, columns, firstWord, print, execute }: ProgramOptions): Command => {
  const texts = messages.cli
  const program = new Command('quorate')

  const localize = (command: Command): Command =>
    command
      .helpOption('-h, --help', texts.options.help)
      .helpCommand(false)
      .configureHelp({
        styleTitle: (title) => texts.helpTitles[title as keyof typeof texts.helpTitles] ?? title,
        styleUsage: (usage) => usage.replace(/^quorate/, invocation)
      })
      // Commander throws its errors, and `translateCallError` gives them their text.
      .configureOutput({ writeOut: print, writeErr: () => undefined, getOutHelpWidth: columns })
      .exitOverride()

  const optionOf = ({ flags, help, conflicts = [], choices, required }: OptionDefinition): Option => {
    const option = new Option(flags, texts.options[help])
      .conflicts([...conflicts])
      .makeOptionMandatory(required === true)
    return choices === undefined ? option : option.choices(choices)
  }

  const define = (parent: Command, [definition, group]: ReturnType<typeof groupCommands>[number]): void => {
    const { syntax, help, isDefault = false, hidden = false, load } = definition
    const command = localize(parent.command(syntax, { isDefault, hidden })).description(texts.commands[help])
    if (group !== undefined) command.helpGroup(messages.help[group])
    for (const option of definition.options ?? []) command.addOption(optionOf(option))
    const note = texts.notes[help as keyof typeof texts.notes]
    if (note !== undefined) command.addHelpText('after', `\n${note}`)
    for (const subcommand of groupCommands(command.name(), definition.subcommands ?? [])) define(command, subcommand)
    if (definition.passThrough) command.passThroughOptions().allowUnknownOption()
    if (load === undefined) return
    command.action(async (...parameters: unknown[]) =>
      // The last parameter is commander's own object of the command.
      execute(
        await load(),
        parameters.slice(0, -1) as never[],
        program.opts<GlobalOptions>(),
        listNamedFiles(definition, command)
      )
    )
  }

  localize(program)
    .description(texts.description)
    .version(version, '-V, --version', texts.options.version)
    .enablePositionalOptions()
  for (const option of globalOptions) program.addOption(optionOf(option))
  const called = commands.filter((definition) => nameOf(definition) === firstWord)
  for (const definition of groupCommands(program.name(), called.length > 0 ? called : commands))
    define(program, definition)
  return program
}

const nameOf = ({ syntax }: CommandDefinition): string => syntax.split(' ')[0] ?? ''

/** Makes the error for the first word that names no command or subcommand. @returns undefined if all words are known */
const unknownCommand = (
  [word, ...rest]: readonly string[],
  among: readonly CommandDefinition[] | undefined,
  before = ''
): QuorateError | undefined => {
  if (word === undefined || among === undefined) return undefined
  const known = among.find((one) => nameOf(one) === word)
  // After a command that has its own arguments, a word may be such an argument.
  if (known !== undefined)
    return known.syntax === word ? unknownCommand(rest, known.subcommands, `${before}${word} `) : undefined
  const meant = findNearest(word, among.filter(({ hidden }) => !hidden).map(nameOf))
  return callError('command-unknown', { name: before + word, nearest: meant && before + meant })
}

/** Turns an error of commander into an error of Quorate, which has a text in every language. */
export const translateCallError = ({ code, message }: CommanderError, program: Command): QuorateError => {
  const name = /'([^']*)'/.exec(message)?.[1] ?? ''
  const detail = message.replace(/^error: /, '')
  switch (code) {
    case 'commander.unknownCommand':
      return unknownCommand(program.args, commands) ?? callError('call-wrong', { detail })
    case 'commander.excessArguments':
      // Commander takes an unknown command for an argument of the default command.
      return unknownCommand(program.args, commands) ?? callError('arguments-excess', { command: name })
    case 'commander.unknownOption':
      return callError('option-unknown', { name })
    case 'commander.missingArgument':
      return callError('argument-missing', { name })
    case 'commander.missingMandatoryOptionValue':
      return callError('option-missing', { name })
    case 'commander.optionMissingArgument':
      return callError('option-value-missing', { name })
    case 'commander.invalidArgument':
      return callError('option-value-wrong', { detail })
    default:
      return callError('call-wrong', { detail })
  }
}
