import { expect, it } from 'vitest'
import { commands } from '../../src/cli/commands.ts'
import type { CommandDefinition } from '../../src/cli/definition.ts'
import { globalOptions, splitArguments } from '../../src/cli/global-options.ts'
import { pages, read, tokensIn } from './pages.ts'

const scripts = Object.keys(JSON.parse(read('package.json')).scripts)

const optionsIn = (text: string): string[] => text.match(/(?<![\w-])--[a-z][a-z-]*/g) ?? []

const withSubcommands = (all: readonly CommandDefinition[]): CommandDefinition[] =>
  all.flatMap((one) => [one, ...withSubcommands(one.subcommands ?? [])])

const find = (name: string, among: readonly CommandDefinition[] = []) =>
  among.find(({ syntax }) => syntax.split(' ')[0] === name)

/** Placeholders are in capitals or in Chinese. */
const isName = (word: string): boolean => /^[a-z][a-z-]*$/.test(word)

/** The commands, options and npm scripts in a piece of code that do not exist. Pages often leave `quorate` out. */
const findUnknown = (code: string): string[] => {
  const script = /^npm run (\S+)/.exec(code)?.[1]
  if (script !== undefined) return scripts.includes(script) ? [] : [script]
  const [, program, call = ''] =
    /^(?:[A-Z_]+=\S+ )?(quorate |npm(?:\.cmd)? start -- )?(.*?)(?: #.*| -- .*)?$/s.exec(code) ?? []
  const [first = '', second = ''] = splitArguments(call.trim().split(/\s+/)).rest
  const command = find(first, commands)
  if (program === undefined && command === undefined && !call.startsWith('--')) return []
  if (command === undefined && isName(first)) return [first]
  const subcommand = find(second, command?.subcommands)
  const needsSubcommand = command?.subcommands && !command.syntax.includes('[lab]')
  if (needsSubcommand && subcommand === undefined && isName(second)) return [second]
  const meant = command ? [subcommand ?? command] : withSubcommands(commands)
  const known = [...globalOptions, ...meant.flatMap(({ options = [] }) => options)].flatMap(({ flags }) =>
    optionsIn(flags)
  )
  return optionsIn(call).filter((option) => option !== '--help' && !known.includes(option))
}

it.each(pages)('%s names only commands and options that exist', (file) => {
  expect(tokensIn(file).code.filter((code) => findUnknown(code).length > 0)).toEqual([])
})

it.each([
  ['quorate --course DIR chek', 'chek'],
  ['npm start -- check --fix', '--fix'],
  ['class begin', 'begin'],
  ['quorate class open --out FILE', '--out'],
  ['--colour', '--colour'],
  ['npm run deploy', 'deploy']
])('«%s» would be found', (code, unknown) => {
  expect(findUnknown(code)).toEqual([unknown])
})
