// This module follows the exit code of each command with a time limit, to see how a script treats a time-out.

import { type AndOr, type Command, forEachChild, type Statement, type SyntaxNode } from 'unbash'
import { parseOrGiveUp } from './shell.ts'

/**
 * An exit code has one of these effects:
 * - `success`: The script ends with 0.
 * - `ignored`: The script continues as it would with any other code.
 * - `handled`: Anything else happens.
 */
type Effect = 'success' | 'ignored' | 'handled'

/** A fragment is a part of a script, with the effects of its exit codes. */
interface ScriptFragment {
  readonly node: SyntaxNode
  readonly ifFailed: Effect
  readonly ifPassed: Effect
}

export interface TimeOut {
  /** This text is the command with the time limit, without its last arguments. */
  readonly command: string
  readonly effect: Effect
}

const always = (effect: Effect) => ({ ifFailed: effect, ifPassed: effect })

const wordsOf = ({ name, args }: Command): readonly string[] => (name ? [name, ...args] : []).map(({ text }) => text)

const timeLimit = /(?:^|\s)(?:timeout (?:-\S+ )*["$\d]|curl .*(?<=\s)(?:-[a-zA-Z]*m ?["$\d]|--max-time))/s

/** Finds the effect of running a part of a script. `ifPassed` is the effect of its exit code 0. */
const effectOfRunning = (node: SyntaxNode | undefined, ifPassed: Effect): Effect => {
  if (node === undefined) return ifPassed
  if (node.type === 'Statement') return effectOfRunning(node.command, ifPassed)
  if (node.type === 'BraceGroup') return effectOfRunning(node.body, ifPassed)
  if (node.type === 'CompoundList')
    return effectOfRunning(node.commands.at(-1), node.commands[1] ? 'handled' : ifPassed)
  const command = node.type === 'Command' ? wordsOf(node).join(' ') : ''
  if (command === 'exit 0') return 'success'
  if (command === 'continue' || command === 'return 0') return 'ignored'
  return command === 'true' || command === ':' ? ifPassed : 'handled'
}

const partsOfList = (
  statements: readonly Statement[],
  whole: ScriptFragment,
  text: string
): readonly ScriptFragment[] =>
  statements.map((node, at) => {
    const next = statements[at + 1]
    if (next === undefined) return { ...whole, node }
    const readsCode = /\$\?|PIPESTATUS/.test(text.slice(next.pos, next.end))
    if (readsCode) return { node, ...always('handled') }
    const isEnd = effectOfRunning(next, next === statements.at(-1) ? whole.ifPassed : 'ignored') === 'success'
    const effect = isEnd ? 'success' : 'ignored'
    return { node, ifPassed: effect, ifFailed: /^\s*set -\w*e/m.test(text) ? 'handled' : effect }
  })

const partsOfAndOr = (
  { commands, operators }: AndOr,
  { ifFailed, ifPassed }: ScriptFragment
): readonly ScriptFragment[] =>
  commands.map((node, at) => {
    const after = (operator: '&&' | '||', otherwise: Effect): Effect => {
      const next = operators.indexOf(operator, at)
      if (next !== -1) return effectOfRunning(commands[next + 1], ifPassed)
      // Skipping a command counts as handling the exit code.
      return otherwise === 'ignored' && at < operators.length ? 'handled' : otherwise
    }
    return { node, ifFailed: after('||', ifFailed), ifPassed: after('&&', ifPassed) }
  })

const partsOf = (whole: ScriptFragment, text: string): readonly ScriptFragment[] => {
  const { node, ifFailed, ifPassed } = whole
  if (node.type === 'Script' || node.type === 'CompoundList') return partsOfList(node.commands, whole, text)
  if (node.type === 'AndOr') return partsOfAndOr(node, whole)
  const effectsOf = (child: SyntaxNode): Omit<ScriptFragment, 'node'> => {
    if (node.type === 'Pipeline') {
      // Without input, grep fails as well.
      const last = node.commands.at(-1)
      const failsToo = child === last || (last?.type === 'Command' && last.name?.text === 'grep')
      if (!failsToo && !/pipefail|PIPESTATUS/.test(text)) return always('ignored')
      return node.prefixes.some(({ type }) => type === 'Negation') ? { ifFailed: ifPassed, ifPassed: ifFailed } : whole
    }
    if (node.type === 'If' && child === node.clause) {
      const otherwise = node.elif.length > 0 ? 'handled' : effectOfRunning(node.else, ifPassed)
      return {
        ifFailed: otherwise === 'success' ? otherwise : 'handled',
        ifPassed: effectOfRunning(node.then, ifPassed)
      }
    }
    if (node.type === 'Function' || (node.type === 'While' && child === node.clause)) return always('handled')
    // Another round follows in a loop. And of a substitution, only a plain assignment keeps the exit code.
    const isLoop = node.type === 'For' || node.type === 'While'
    const isArgument = node.type === 'TestCommand' || (node.type === 'Command' && node.name !== undefined)
    return isLoop || isArgument ? always('ignored') : whole
  }
  const parts: ScriptFragment[] = []
  forEachChild(node, (child) => void parts.push({ ...effectsOf(child), node: child }))
  return parts
}

/** Finds the commands of a script that have a time limit, by `timeout` or as an option of `curl`. */
export const findTimeOuts = (text: string): readonly TimeOut[] => {
  const root = parseOrGiveUp(text)
  const found: TimeOut[] = []
  // The walk avoids recursion, because the text may be deeply nested.
  const pending: ScriptFragment[] = root === undefined ? [] : [{ node: root, ifFailed: 'handled', ifPassed: 'success' }]
  for (const part of pending) {
    // An argument with spaces is another script or a text.
    const words = part.node.type === 'Command' ? wordsOf(part.node).filter((word) => !/\s/.test(word)) : []
    if (timeLimit.test(words.join(' '))) found.push({ command: words.slice(0, 4).join(' '), effect: part.ifFailed })
    pending.push(...partsOf(part, text))
  }
  return found
}
