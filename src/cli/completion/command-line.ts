import type { CommandDefinition, OptionDefinition } from '../definition.ts'

export interface CommandTable {
  readonly commands: readonly CommandDefinition[]
  readonly globalOptions: readonly OptionDefinition[]
}

/** A choice is a word that is offered, with the key of its help text. */
export interface Choice {
  readonly value: string
  readonly help?:
    | { readonly of: 'commands'; readonly key: CommandDefinition['help'] }
    | { readonly of: 'options'; readonly key: OptionDefinition['help'] }
}

/** The last word is completed with one of some choices, or with a value of a kind such as `lab` or `file`. */
export type Completion =
  | { readonly kind: 'choices'; readonly choices: readonly Choice[] }
  /** `before` has the arguments before this value. */
  | { readonly kind: 'value'; readonly name: string; readonly before: readonly string[] }

/** The user is still typing this command line. */
export interface CommandLine {
  /** The values of the argument with this name are candidates too. */
  readonly instead?: string
  readonly completion: Completion
  /** This part of the last word is not completed, such as `--lang=` of `--lang=zh`. */
  readonly prefix: string
  /** The map has the values of the options before the last word, by a name such as `--course`. */
  readonly options: ReadonlyMap<string, string>
}

const nameOf = ({ syntax }: CommandDefinition): string => syntax.split(' ')[0] ?? ''

/** Returns the names of the arguments in `hint <lab> [task]` or `--out <file>`. A repeated argument keeps its dots. */
const argumentNames = (text: string): readonly string[] =>
  [...text.matchAll(/[<[](?<name>[^\]>]+)[\]>]/g)].map(({ groups }) => groups?.['name'] ?? '')

const optionNames = ({ flags }: OptionDefinition): readonly string[] => flags.match(/(?<![\w-])--?[a-z][a-z-]*/g) ?? []

const completeValue = (name: string, choices: readonly string[] | undefined, before: readonly string[]): Completion =>
  choices === undefined
    ? { kind: 'value', name: name.replace('...', ''), before }
    : { kind: 'choices', choices: choices.map((value) => ({ value })) }

const completeOption = (options: readonly OptionDefinition[], isTopLevel: boolean): Completion => ({
  kind: 'choices',
  choices: [
    ...options.flatMap((option) =>
      optionNames(option)
        .filter((name) => name.startsWith('--'))
        .map((value): Choice => ({ value, help: { of: 'options', key: option.help } }))
    ),
    { value: '--help', help: { of: 'options', key: 'help' } },
    ...(isTopLevel ? [{ value: '--version', help: { of: 'options', key: 'version' } } as const] : [])
  ]
})

const completeCommand = (commands: readonly CommandDefinition[]): Completion => ({
  kind: 'choices',
  choices: commands
    .filter(({ hidden }) => hidden !== true)
    .map((definition) => ({ value: nameOf(definition), help: { of: 'commands', key: definition.help } }))
})

const nothing: Completion = { kind: 'choices', choices: [] }

/** Parses the words after the program's name, and finds the possible completions of the last word. */
export const parseCommandLine = ({ commands, globalOptions }: CommandTable, words: readonly string[]): CommandLine => {
  const given = new Map<string, string>()
  const values: string[] = []
  let command: CommandDefinition | undefined
  /** This option still takes a value. */
  let open: OptionDefinition | undefined
  /** This flag is true after `--`. */
  let onlyArguments = false
  const options = (): readonly OptionDefinition[] => [
    ...((command ?? commands.find(({ isDefault }) => isDefault))?.options ?? []),
    ...globalOptions
  ]
  const optionNamed = (name: string): OptionDefinition | undefined =>
    options().find((option) => optionNames(option).includes(name))
  const isPassedThrough = (): boolean => command?.passThrough === true && values.length > 0

  for (const word of words.slice(0, -1)) {
    const isOption = !onlyArguments && word.startsWith('-')
    if (open !== undefined && !isOption) {
      for (const name of optionNames(open)) given.set(name, word)
      if (!open.flags.includes('...')) open = undefined
    } else if (isPassedThrough()) values.push(word)
    else if (!onlyArguments && word === '--') onlyArguments = true
    else if (isOption) {
      const [name = '', value] = word.split(/=(.*)/s)
      const option = optionNamed(name)
      open = option !== undefined && value === undefined && /[<[]/.test(option.flags) ? option : undefined
      if (option !== undefined && value !== undefined) given.set(name, value)
    } else {
      const next = (command === undefined ? commands : (command.subcommands ?? [])).find(
        (definition) => nameOf(definition) === word
      )
      if (next !== undefined && values.length === 0) command = next
      else values.push(word)
    }
  }

  const last = words.at(-1) ?? ''
  const line = (completion: Completion, prefix = ''): CommandLine => ({ completion, prefix, options: given })
  const [, name, equals] = /^(--[a-z-]+)(=)/.exec(last) ?? []
  if (isPassedThrough()) return line(nothing)
  if (!onlyArguments && name !== undefined && equals !== undefined) {
    const option = optionNamed(name)
    const [value] = argumentNames(option?.flags ?? '')
    return line(value === undefined ? nothing : completeValue(value, option?.choices, values), name + equals)
  }
  if (!onlyArguments && last.startsWith('-')) return line(completeOption(options(), command === undefined))
  if (open !== undefined) return line(completeValue(argumentNames(open.flags)[0] ?? '', open.choices, values))
  if (command === undefined) return line(values.length === 0 ? completeCommand(commands) : nothing)
  const names = argumentNames(command.syntax)
  if (command.subcommands !== undefined) {
    // A command may take a name in place of a subcommand.
    const [instead] = names
    return values.length === 0
      ? { ...line(completeCommand(command.subcommands)), ...(instead === undefined ? {} : { instead }) }
      : line(nothing)
  }
  const repeated = names.at(-1)?.endsWith('...') ? names.at(-1) : undefined
  const argument = names[values.length] ?? repeated
  return line(argument === undefined ? nothing : completeValue(argument, undefined, values))
}
