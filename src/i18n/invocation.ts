import type { Messages } from './messages.ts'

/**
 * Replaces `quorate` by what has to be typed here, such as `npm start --`; only where it begins a command, not where it is
 * the name of the project, of a pool, or the state of a cluster.
 */
export const withInvocation = (text: string, commands: readonly string[], invocation: () => string): string => {
  if (!text.includes('quorate ')) return text
  // Completion works for the command `quorate` only.
  const names = commands.filter((name) => name !== 'completion').join('|')
  return text.replace(
    new RegExp(`(?<![\\w./-])quorate (?=(?:${names})(?![\\w-])|--[a-z]|COMMAND|命令)`, 'g'),
    () => `${invocation()} `
  )
}

let ownInvocation = (): string => 'quorate'
let ownEngine: string | undefined

/** Sets what all catalogues write for `quorate`. It is called when a text names a command. */
export const setInvocation = (invocation: () => string): void => {
  ownInvocation = invocation
}

let commandsInCourse: readonly string[] = []

/** Sets the commands that `withOwnCommands` rewrites. There are none while Quorate writes texts for other people. */
export const setCommandsInCourse = (commands: readonly string[]): void => {
  commandsInCourse = commands
}

/** A fenced block, with its kind in the second group; or else a line. */
const blockOrLine = /^ *(`{3,})(\w*).*\n[\s\S]*?^ *\1 *$|^.+$/gm

/** A text of a course in which the commands of Quorate can be typed as they stand. Code for controllers stays as it is. */
export const withOwnCommands = (text: string): string =>
  commandsInCourse.length === 0 || !text.includes('quorate ')
    ? text
    : text.replace(blockOrLine, (part, fence?: string, kind?: string) =>
        fence === undefined || kind === 'host' ? withInvocation(part, commandsInCourse, ownInvocation) : part
      )

/** The reverse, for a block of the lab host. */
export const withPlainCommands = (block: string): string =>
  `\n${block}`.replaceAll(`\n${ownInvocation()} `, '\nquorate ').slice(1)

/** Sets the engine of `--engine`, so that advice to run `quorate doctor --fix` names it, too. */
export const setEngine = (engine: string | undefined): void => {
  ownEngine = engine
}

/** Adds the engine to `quorate doctor --fix`. */
export const withEngine = (text: string, engine: string | undefined): string =>
  engine === undefined ? text : text.replace(/(?<=quorate )doctor(?= --fix)/g, `doctor --engine ${engine}`)

/** Leaves out the sentence that advises the virtual machine, for a Quorate that runs in it already. */
const withoutVmAdvice = (text: string): string =>
  text.includes('QUORATE_VM=lima') && process.env['QUORATE_LAUNCHER']
    ? text.replace(/[^.。]*QUORATE_VM=lima[^.。]*[.。]?/, '')
    : text

/** A catalogue in which all commands can be typed here as they stand. */
export const typeable = (messages: Messages, invocation: () => string = () => ownInvocation()): Messages => {
  const commands = Object.keys(messages.cli.commands)
  const proxies = new WeakMap<object, unknown>()
  const adapt = (value: unknown): unknown => {
    if (typeof value === 'string')
      return withInvocation(withEngine(withoutVmAdvice(value), ownEngine), commands, invocation)
    // Not by a proxy: iterators of arrays do not work on one.
    if (Array.isArray(value)) return value.map(adapt)
    if ((typeof value !== 'object' && typeof value !== 'function') || value === null) return value
    const known = proxies.get(value)
    if (known !== undefined) return known
    const proxy = new Proxy(value, {
      get: (target, key, receiver) => adapt(Reflect.get(target, key, receiver)),
      apply: (target, self, parameters) => adapt(Reflect.apply(target as () => unknown, self, parameters))
    })
    proxies.set(value, proxy)
    return proxy
  }
  return adapt(messages) as Messages
}
