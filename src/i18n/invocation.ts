import type { Messages } from './messages.ts'

/**
 * Replaces `quorate` by what has to be typed here, such as `npm start --`. Only the first word of a command is
 * replaced, because `quorate` also names the project, a pool, and a state of a cluster.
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

/**
 * Sets the function that gives the replacement for `quorate`. The function is called only when a text names a command.
 */
export const setInvocation = (invocation: () => string): void => {
  ownInvocation = invocation
}

type RewriteAdvice = (text: string, messages: Messages) => string

let rewriteAdvice: RewriteAdvice | undefined

/** Sets the function that rewrites all texts for a user who has no shell in which to type a command. */
export const setAdviceWithoutShell = (rewrite: RewriteAdvice): void => {
  rewriteAdvice = rewrite
}

let commandsInCourse: readonly string[] = []

/** Sets the commands that `withOwnCommands` rewrites. There are none while Quorate writes texts for other people. */
export const setCommandsInCourse = (commands: readonly string[]): void => {
  commandsInCourse = commands
}

/** This pattern matches a fenced block, with its kind in the second group, or else one line. */
const blockOrLine = /^ *(`{3,})(\w*).*\n[\s\S]*?^ *\1 *$|^.+$/gm

/**
 * Rewrites the commands of Quorate in a text of a course, so that they can be typed here. Code for controllers stays
 * unchanged.
 */
export const withOwnCommands = (text: string): string =>
  commandsInCourse.length === 0 || !text.includes('quorate ')
    ? text
    : text.replace(blockOrLine, (part, fence?: string, kind?: string) =>
        fence === undefined || kind === 'host' ? withInvocation(part, commandsInCourse, ownInvocation) : part
      )

/** Undoes `withOwnCommands` for a block of the lab host. */
export const withPlainCommands = (block: string): string =>
  `\n${block}`.replaceAll(`\n${ownInvocation()} `, '\nquorate ').slice(1)

/** Sets the engine of `--engine`, so that the advice to run `quorate doctor --fix` names that engine, too. */
export const setEngine = (engine: string | undefined): void => {
  ownEngine = engine
}

/** Adds the engine to `quorate doctor --fix`. */
export const withEngine = (text: string, engine: string | undefined): string =>
  engine === undefined ? text : text.replace(/(?<=quorate )doctor(?= --fix)/g, `doctor --engine ${engine}`)

/** Leaves out the sentence that advises the virtual machine, if Quorate already runs in that machine. */
const withoutVmAdvice = (text: string): string =>
  text.includes('QUORATE_VM=lima') && process.env['QUORATE_LAUNCHER']
    ? text.replace(/[^.。]*QUORATE_VM=lima[^.。]*[.。]?/, '')
    : text

/** Wraps a catalogue, so that all commands in its texts can be typed here. */
export const typeable = (messages: Messages, invocation: () => string = () => ownInvocation()): Messages => {
  const commands = Object.keys(messages.cli.commands)
  const proxies = new WeakMap<object, unknown>()
  const adapt = (value: unknown): unknown => {
    if (typeof value === 'string' && rewriteAdvice) return rewriteAdvice(value, messages)
    if (typeof value === 'string')
      return withInvocation(withEngine(withoutVmAdvice(value), ownEngine), commands, invocation)
    // An array is copied, because the iterators of arrays do not work on a proxy.
    if (Array.isArray(value)) return value.map(adapt)
    if ((typeof value !== 'object' && typeof value !== 'function') || value === null) return value
    return proxies.getOrInsertComputed(
      value,
      () =>
        new Proxy(value, {
          get: (target, key, receiver) => adapt(Reflect.get(target, key, receiver)),
          apply: (target, self, parameters) => adapt(Reflect.apply(target as () => unknown, self, parameters))
        })
    )
  }
  return adapt(messages) as Messages
}
