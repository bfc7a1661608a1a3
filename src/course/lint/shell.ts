import { forEachChild, type ParsedScript, parse, type Redirection, type SyntaxNode } from 'unbash'

/** This type describes a command of a shell script, without the variables that are set for it. */
export interface SimpleCommand {
  /** The words are as the shell would pass them, but expansions such as `$(hostname)` stay as they were written. */
  readonly words: readonly string[]
  /** The lines of the script count from 0. */
  readonly line: number
  /** The output of the command is redirected into these files. */
  readonly writes: readonly string[]
}

export interface ShellScript {
  readonly commands: readonly SimpleCommand[]
  readonly functions: readonly string[]
}

const writingOperators: ReadonlySet<string> = new Set(['>', '>>', '>|', '&>', '&>>'])

const filesWrittenBy = (redirections: readonly Redirection[]): readonly string[] =>
  redirections.flatMap((redirection) =>
    redirection.type === 'Redirect' && redirection.target !== undefined && writingOperators.has(redirection.operator)
      ? [redirection.target.value]
      : []
  )

/** The parser limits the depth of everything except functions. Thousands of nested functions exhaust the stack. */
export const parseOrGiveUp = (text: string): ParsedScript | undefined => {
  try {
    return parse(text)
  } catch (error) {
    if (error instanceof RangeError) return undefined
    throw error
  }
}

/**
 * Finds the commands of a bash script, also in pipelines, lists, loops, subshells and substitutions. Inner commands
 * come first. A syntax error hides no command before it.
 */
export const parseScript = (text: string): ShellScript => {
  const commands: SimpleCommand[] = []
  const functions: string[] = []
  // The walk goes from the last node to the first. It avoids recursion, because the text may be deeply nested.
  const pending: { readonly node: SyntaxNode; readonly source: string; readonly firstLine: number }[] = []
  const root = parseOrGiveUp(text)
  if (root !== undefined) pending.push({ node: root, source: text, firstLine: 0 })
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const { node, source, firstLine } = next
    const lineAt = (position: number): number => firstLine + source.slice(0, position).split('\n').length - 1
    if (node.type === 'Function') functions.unshift(node.name.value)
    if (node.type === 'Command') {
      const words = node.name === undefined ? node.args : [node.name, ...node.args]
      commands.unshift({
        words: words.map((word) => (word.type === 'Word' ? word.value : word.text)),
        line: lineAt((node.name ?? node).pos),
        writes: filesWrittenBy(node.redirects)
      })
    }
    if (node.type === 'Redirected') {
      commands.unshift({ words: [], line: lineAt(node.pos), writes: filesWrittenBy(node.redirects) })
    }
    forEachChild(node, (child) => {
      // The parser first decodes escapes between backquotes, so positions there refer to the decoded text.
      if (child.type === 'Script' && child.source !== undefined) {
        pending.push({ node: child, source: child.source, firstLine: lineAt(node.pos) })
      } else pending.push({ node: child, source, firstLine })
    })
  }
  return { commands, functions }
}
