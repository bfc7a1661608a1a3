import type { Tokens } from 'marked'
import { markedTerminal } from 'marked-terminal'
import type { Tone } from '../terminal/paint.ts'
import type { CodeKind } from '../text/code-kind.ts'
import type { Highlight, Piece } from './piece.ts'

/**
 * The tones for the scopes that highlight.js finds. Scopes without a tone are often wrong: it takes `enable` in
 * `systemctl enable` for a shell builtin, and an IP address for several numbers.
 */
const tonesOf: Readonly<Record<string, readonly Tone[] | undefined>> = {
  comment: ['quiet'],
  meta: ['quiet'],
  string: ['literal'],
  keyword: ['keyword'],
  variable: ['keyword'],
  attr: ['accent'],
  section: ['strong'],
  built_in: undefined,
  bullet: undefined,
  function: undefined,
  literal: undefined,
  number: undefined,
  subst: undefined,
  template: undefined,
  title: undefined,
  type: undefined
}

/** Control characters mark the scopes. marked-terminal removes any from the code itself, so they are unambiguous. */
const markBefore = (scope: string): string => `\u0001${scope}\u0002`
const markAfter = '\u0003'
// biome-ignore lint/suspicious/noControlCharactersInRegex: the marks are what is looked for
const marks = /(\u0001\w+\u0002|\u0003)/

const marked = Object.fromEntries(
  Object.keys(tonesOf).map((scope) => [scope, (text: string) => `${markBefore(scope)}${text}${markAfter}`])
)
/** `doctag` is for words such as `TODO`, which stay part of their comment. */
const sheet = { ...marked, doctag: (text: string) => text }

/** marked-terminal appends this to each block. */
const suffix = '\n\n'

const { renderer } = markedTerminal({ tab: 0 }, { sheet })
const renderCode = renderer?.code as (token: Pick<Tokens.Code, 'text' | 'lang'>) => string

/** marked-terminal asks the environment whether to colour. Quorate has decided that already, so it overrides the answer. */
const markScopes = (text: string, lang: Language): string => {
  const { env } = process
  process.env = { FORCE_COLOR: '1' }
  try {
    return renderCode({ text, lang }).slice(0, -suffix.length)
  } finally {
    process.env = env
  }
}

/** Longer code is not highlighted: for some texts the time grows with the square of the length. */
const maxLength = 4000

type Language = 'bash' | 'ini' | 'yaml'

/** Whether the first line after comments has a YAML key or begins a document. */
const isYaml = (code: string): boolean => /^(?:#.*\n|\s)*(?:---\s|[\w-]+:(?:\s|$))/.test(code)

/** The language of each kind of code block. */
const languages: Readonly<Partial<Record<CodeKind, (code: string) => Language>>> = {
  sh: () => 'bash',
  host: () => 'bash',
  file: (code) => (isYaml(code) ? 'yaml' : 'ini')
}

/** Ignores comments that begin within a word, such as `a#b` in a shell or `a;b` in a file. */
const scopeAfter = (before: string, scope: string): string => (scope === 'comment' && /\S$/.test(before) ? '' : scope)

/** Splits marked code into pieces, and joins neighbours of the same tones. */
const piecesOf = (code: string, plain: readonly Tone[]): readonly Piece[] => {
  const pieces: { text: string; readonly tones: readonly Tone[] }[] = []
  const scopes: string[] = []
  for (const part of code.split(marks)) {
    if (part === markAfter) scopes.pop()
    else if (marks.test(part)) scopes.push(scopeAfter(pieces.at(-1)?.text ?? '', part.slice(1, -1)))
    else if (part !== '') {
      const tones = tonesOf[scopes.at(-1) ?? ''] ?? plain
      const last = pieces.at(-1)
      if (last?.tones === tones) last.text += part
      else pieces.push({ text: part, tones })
    }
  }
  return pieces
}

/** Highlights code with marked-terminal. If that would change the text, the code stays plain. */
export const highlight: Highlight = (code, kind, plain) => {
  const language = kind && languages[kind]?.(code)
  if (language !== undefined && code.length <= maxLength) {
    const pieces = piecesOf(markScopes(code, language), plain)
    if (pieces.map(({ text }) => text).join('') === code) return pieces
  }
  return [{ text: code, tones: plain }]
}
