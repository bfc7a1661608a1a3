import { type EngineKind, engineKinds } from '../engines/engines.ts'
import { type Locale, locales } from '../i18n/messages.ts'
import type { OptionDefinition } from './definition.ts'

export const globalOptions: readonly OptionDefinition[] = [
  { flags: '--json', help: 'json' },
  { flags: '--lang <lang>', help: 'lang', choices: locales },
  { flags: '--engine <engine>', help: 'engine', choices: engineKinds },
  { flags: '--course <dir>', help: 'course' },
  { flags: '--mirror <url>', help: 'mirror' },
  { flags: '-y, --yes', help: 'yes' },
  { flags: '--no-color', help: 'color' },
  { flags: '--ascii', help: 'ascii' },
  { flags: '--verbose', help: 'verbose' }
]

/** Commander parses the global options into these values. */
export interface GlobalOptions {
  readonly json?: boolean
  readonly lang?: Locale
  readonly engine?: EngineKind
  readonly course?: string
  readonly mirror?: string
  readonly yes?: boolean
  readonly color: boolean
  readonly ascii?: boolean
  readonly verbose?: boolean
}

interface SplitArguments {
  readonly globals: readonly string[]
  readonly rest: readonly string[]
}

const namesOf = (options: readonly OptionDefinition[]): ReadonlySet<string> =>
  new Set(options.flatMap(({ flags }) => flags.match(/--?[a-z][a-z-]*/g) ?? []))

/** People write global options anywhere before `--`, but commander wants these options first. */
export const splitArguments = (args: readonly string[]): SplitArguments => {
  const takesValue = ({ flags }: OptionDefinition): boolean => flags.includes('<')
  const switches = namesOf(globalOptions.filter((option) => !takesValue(option)))
  const valued = namesOf(globalOptions.filter(takesValue))
  const globals: string[] = []
  const rest: string[] = []
  for (let index = 0; index < args.length; index += 1) {
    const arg = args[index] ?? ''
    // Options after `exec` belong to the command that `exec` runs.
    if (arg === '--' || rest[0] === 'exec') return { globals, rest: [...rest, ...args.slice(index)] }
    const value = args[index + 1]
    if (valued.has(arg) && value !== undefined) {
      globals.push(arg, value)
      index += 1
    } else if (switches.has(arg) || valued.has(arg.split('=')[0] ?? '')) globals.push(arg)
    else rest.push(arg)
  }
  return { globals, rest }
}

/** Finds the value of `--lang` before commander runs, because commander's own errors need the language too. */
export const findLangOption = (globals: readonly string[]): string | undefined => {
  const joined = globals.find((arg) => arg.startsWith('--lang='))
  const index = globals.indexOf('--lang')
  return joined?.slice('--lang='.length) ?? (index === -1 ? undefined : globals[index + 1])
}
