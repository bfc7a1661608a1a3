import { parseScript, type ShellScript, type SimpleCommand } from './shell.ts'

/** An invocation is a command that a script runs, directly or through another command such as `sudo`. */
export interface Invocation {
  readonly name: string
  /** The words are the name and the arguments. */
  readonly words: readonly string[]
  /** The lines of the script count from 0. */
  readonly line: number
}

/** A wrapper is a program that runs another command. These properties say how to read its arguments. */
interface Wrapper {
  /** These one-letter options take a value. */
  readonly valued?: string
  /** This number of arguments stands between the options and the command. */
  readonly before?: number
  /** A shell runs the remaining arguments as a script. */
  readonly isScript?: true
}

const wrappers: Readonly<Record<string, Wrapper>> = {
  command: {},
  env: { valued: 'uCS' },
  exec: { valued: 'a' },
  nice: { valued: 'n' },
  nohup: {},
  ssh: { valued: 'bcDEeFIiJLlmOopQRSWw', before: 1, isScript: true },
  sudo: { valued: 'CghpTUu' },
  time: {},
  timeout: { valued: 'ks', before: 1 },
  xargs: { valued: 'adEILnPs' }
}

const shells: readonly string[] = ['sh', 'bash']
/** These programs run a file that is given as an argument. */
const interpreters: readonly string[] = [...shells, 'python3']

export const shellBuiltins: readonly string[] =
  `. : [ alias bg bind break builtin caller cd command compgen complete continue declare dirs disown echo enable eval exec
  exit export false fc fg getopts hash help history jobs kill let local logout mapfile popd printf pushd pwd read readarray
  readonly return set shift shopt source suspend test time times trap true type typeset ulimit umask unalias unset
  wait`.split(/\s+/)

/** Nested commands are followed to this depth, which is more than anybody writes. */
const deepest = 10

/** Lists all commands that a script runs, except commands whose name comes from a variable. */
export const listInvocations = (script: ShellScript, depth = 0): readonly Invocation[] =>
  script.commands.flatMap(({ words, line }) => invoked(words, line, depth)).filter(({ name }) => !/[$`]/.test(name))

const invoked = (words: readonly string[], line: number, depth: number): readonly Invocation[] => {
  const [name, ...rest] = words
  if (name === undefined || depth === deepest) return []
  const inner = (carried: readonly string[]): readonly Invocation[] => invoked(carried, line, depth + 1)
  const script = (text: string): readonly Invocation[] =>
    listInvocations(parseScript(text), depth + 1).map((one) => ({ ...one, line }))
  const self: Invocation = { name, words, line }

  // The inner command follows `--`, as in `quorate exec controller1 -- hostname`.
  if (name === 'quorate') return rest.includes('--') ? [self, ...inner(rest.slice(rest.indexOf('--') + 1))] : [self]
  if (interpreters.includes(name)) {
    const option = rest.findIndex((word) => /^-[a-z]*c$/.test(word))
    if (option >= 0) return shells.includes(name) ? [self, ...script(rest[option + 1] ?? '')] : [self]
    const file = rest.find((word) => !word.startsWith('-'))
    return file?.includes('/') ? [self, { name: file, words: [file], line }] : [self]
  }
  const wrapper = Object.hasOwn(wrappers, name) ? wrappers[name] : undefined
  if (wrapper === undefined) return [self]
  const carried = withoutOptions(rest, wrapper.valued ?? '').slice(wrapper.before ?? 0)
  return [self, ...(wrapper.isScript ? script(carried.join(' ')) : inner(carried))]
}

/** Returns the arguments after the options and variable assignments. */
const withoutOptions = (words: readonly string[], valued: string): readonly string[] => {
  let at = 0
  for (let word = words[at]; word !== undefined && /^-.|^[A-Za-z_]\w*=/.test(word); word = words[at]) {
    at += 1
    if (word === '--') break
    if (/^-.$/.test(word) && valued.includes(word.slice(1))) at += 1
  }
  return words.slice(at)
}

/** Lists the files that a script creates by redirection or `install`. */
export const listCreatedFiles = ({ commands }: ShellScript): readonly string[] =>
  commands.flatMap(({ words, writes }: SimpleCommand) => [
    ...writes,
    ...(words[0] === 'install' ? words.slice(-1) : [])
  ])
