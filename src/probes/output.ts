// A script's output has marks between its sections, and around the output of each section's command.

import type { SectionOutput } from './probe.ts'

export interface ScriptOutput {
  readonly sections: ReadonlyMap<string, SectionOutput>
  /** The exit code of the whole script is undefined if the end of the output is missing. */
  readonly exitCode: number | undefined
}

/**
 * Splits output at the marks of the script. A section that appears twice cannot come from the script: then the whole
 * output is rejected.
 */
export const splitOutput = (output: string, nonce: string): ScriptOutput => {
  const sections = new Map<string, SectionOutput>()
  const nothing: ScriptOutput = { sections: new Map(), exitCode: undefined }
  let open: { readonly name: string; readonly from: number } | undefined
  let exitCode: number | undefined
  const mark = new RegExp(`^${nonce} (?:begin (?<begin>[a-zA-Z.]+)|end (?<end>\\d{1,3})|exit (?<exit>\\d{1,3}))$`, 'gm')
  for (const match of output.matchAll(mark)) {
    const { begin, end, exit } = match.groups ?? {}
    if (begin !== undefined) {
      if (open !== undefined || sections.has(begin)) return nothing
      open = { name: begin, from: match.index + match[0].length + 1 }
    } else if (end !== undefined) {
      if (open === undefined) return nothing
      // The line break before the mark is the script's own, not the command's.
      const text = output.slice(open.from, Math.max(open.from, match.index - 1))
      sections.set(open.name, { output: text, exitCode: Number(end) })
      open = undefined
    } else {
      if (exitCode !== undefined) return nothing
      exitCode = Number(exit)
    }
  }
  return { sections, exitCode }
}

/** Reverses `splitOutput`. */
export const joinOutput = ({ sections, exitCode }: ScriptOutput, nonce: string): string =>
  [
    ...[...sections].map(([name, one]) => `\n${nonce} begin ${name}\n${one.output}\n${nonce} end ${one.exitCode}\n`),
    exitCode === undefined ? '' : `\n${nonce} exit ${exitCode}\n`
  ].join('')

/** This mark stands before the command's output, with the value of `$found` and a line break, and after the output. */
export const commandMark = '\u001d'

interface Steps {
  readonly before: string
  /** Output without marks has no command. For example, a step before the command may have failed. */
  readonly command: { readonly found: string; readonly output: string } | undefined
  readonly after: string
}

export const splitSteps = (text: string): Steps => {
  const [first, last] = [text.indexOf(commandMark), text.lastIndexOf(commandMark)]
  const start = text.indexOf('\n', first) + 1
  if (first < 0 || start === 0 || start > last) return { before: text, command: undefined, after: '' }
  const command = { found: text.slice(first + 1, start - 1), output: text.slice(start, last) }
  return { before: text.slice(0, first), command, after: text.slice(last + 1) }
}

/** Changes the output of each step, and keeps the marks. */
export const mapSteps = (text: string, change: (output: string) => string): string => {
  const { before, command, after } = splitSteps(text)
  const map = (output: string): string => (output === '' ? '' : change(output))
  const marked = command && `${commandMark}${command.found}\n${map(command.output)}${commandMark}`
  return `${map(before)}${marked ?? ''}${map(after)}`
}

/** Returns the text that the parser gets. */
export const removeMarks = (text: string): string => {
  const { before, command, after } = splitSteps(text)
  return `${before}${command?.output ?? ''}${after}`
}
