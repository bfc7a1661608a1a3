// This module chooses the colours of code, for the terminal and for web pages. A highlighter finds the scopes.

import type { CodeKind } from '../base/text/code-kind.ts'
import type { Tone } from './terminal/paint.ts'

export interface Piece {
  readonly text: string
  readonly tones: readonly Tone[]
}

export type CodeLanguage = 'bash' | 'ini' | 'python' | 'yaml'

/** The scopes of highlight.js around a text are listed from the outermost to the innermost. */
export interface ScopedText {
  readonly text: string
  readonly scopes: readonly string[]
}

/** A highlighter splits code into texts that make up the whole code. */
export type Highlighter = (language: CodeLanguage, code: string) => readonly ScopedText[]

/**
 * These scopes of highlight.js get tones. The other scopes are often wrong: highlight.js takes `enable` in
 * `systemctl enable` for a shell builtin, and an IP address for several numbers.
 */
export const scopeTones: ReadonlyMap<string, readonly Tone[] | undefined> = new Map([
  ['comment', ['quiet']],
  ['meta', ['quiet']],
  ['string', ['literal']],
  ['keyword', ['keyword']],
  ['variable', ['keyword']],
  ['attr', ['accent']],
  ['section', ['strong']],
  // A command within a string is ordinary code again.
  ['subst', undefined]
])

/** Longer code is not highlighted, because for some texts the time grows with the square of the length. */
const maxLength = 8000

/** A file shows its language in its first line, or in the first line after its comments. */
const guessLanguage = (file: string): CodeLanguage => {
  if (/^#!.*python|^(?:#.*\n|\s)*(?:import|from) \w/.test(file)) return 'python'
  if (/^#!.*sh\b/.test(file)) return 'bash'
  return /^(?:#.*\n|\s)*(?:---\s|[\w-]+:(?:\s|$))/.test(file) ? 'yaml' : 'ini'
}

/** This pattern captures the word that ends a here-document, and the document. */
const hereDocument = /(?<=<<-? ?['"]?([A-Z]+)\b.*\n)([\s\S]*?\n)(?=\1$)/m

/** A here-document is a file in a language of its own. */
const highlightShell = (code: string, highlight: Highlighter): readonly ScopedText[] =>
  code.split(hereDocument).flatMap((part, index) => {
    if (index % 3 === 1) return []
    return highlight(index % 3 === 0 ? 'bash' : guessLanguage(part), part)
  })

/** Splits code into pieces, and joins neighbours of the same tones. Ordinary code gets the tones `plain`. */
export const colorCode = (
  code: string,
  kind: CodeKind | undefined,
  plain: readonly Tone[],
  highlight: Highlighter
): readonly Piece[] => {
  const isShell = kind === 'sh' || kind === 'host'
  if (code.length > maxLength || (!isShell && kind !== 'file')) return [{ text: code, tones: plain }]
  const pieces: { text: string; readonly tones: readonly Tone[] }[] = []
  for (const { text, scopes } of isShell ? highlightShell(code, highlight) : highlight(guessLanguage(code), code)) {
    const last = pieces.at(-1)
    const scope = scopes.findLast((name) => scopeTones.has(name)) ?? ''
    // No comment begins within a word, as in `a#b` in a shell or `a;b` in a file.
    const isInWord = scope === 'comment' && last?.tones !== scopeTones.get(scope) && /\S$/.test(last?.text ?? '')
    const tones = (isInWord ? undefined : scopeTones.get(scope)) ?? plain
    if (last?.tones === tones) last.text += text
    else pieces.push({ text, tones })
  }
  return pieces
}

/**
 * Splits a text with nested marks into the texts between the marks.
 * @param marks matches each mark. Its only group is the name of the scope that begins, and is missing at a scope's end.
 */
export const splitScopes = (marked: string, marks: RegExp): readonly ScopedText[] => {
  let scopes: readonly string[] = []
  return marked.split(marks).flatMap((part: string | undefined, index) => {
    if (index % 2 === 0) return part ? { text: part, scopes } : []
    scopes = part === undefined ? scopes.slice(0, -1) : [...scopes, part]
    return []
  })
}
