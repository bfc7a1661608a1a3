import { styleText } from 'node:util'
import type { Background } from './background.ts'
import { splitCells } from './cells.ts'

/** A tone is the role of a piece of text. Its look depends on the terminal. */
export type Tone =
  'good' | 'bad' | 'warning' | 'quiet' | 'strong' | 'emphasis' | 'accent' | 'literal' | 'keyword' | 'found'

/** Styles text for this terminal, with the terminal's own sixteen colours or without colours. */
export interface Paint {
  (tone: Tone, text: string): string
  /** This flag is true if tones are visible. */
  readonly color: boolean
  /** This flag is true if the terminal shows more than ASCII. */
  readonly unicode: boolean
  /** This flag is true if the terminal supports hyperlinks. */
  readonly links: boolean
  /** This flag is true for a screen reader. Words then replace symbols, and nothing is drawn. */
  readonly spoken: boolean
}

const onDark = {
  good: 'green',
  bad: 'red',
  warning: 'yellow',
  quiet: 'dim',
  strong: 'bold',
  emphasis: 'italic',
  accent: 'cyan',
  literal: 'green',
  keyword: 'yellow',
  found: 'inverse'
} as const satisfies Record<Tone, string>

export const isTone = (name: string): name is Tone => Object.hasOwn(onDark, name)

/** In most palettes, yellow and cyan are illegible on white, and blue is illegible on black. */
const formats = {
  dark: onDark,
  light: { ...onDark, warning: 'magenta', accent: 'blue', keyword: 'magenta' }
} as const satisfies Record<Background, Record<Tone, string>>

/** The first of LC_ALL, LC_CTYPE and LANG tells whether the terminal uses UTF-8. Windows and macOS always use it. */
export const supportsUnicode = (environment: NodeJS.ProcessEnv, platform: NodeJS.Platform): boolean => {
  const charset = environment['LC_ALL'] || environment['LC_CTYPE'] || environment['LANG'] || ''
  return platform === 'win32' || platform === 'darwin' || /utf-?8/i.test(charset)
}

export interface PaintOptions {
  readonly links?: boolean
  readonly spoken?: boolean
  /** If the background is unknown, colours are chosen for a dark background. */
  readonly background?: Background | undefined
}

export const createPaint = (
  color: boolean,
  unicode: boolean,
  { links = false, spoken = false, background = 'dark' }: PaintOptions = {}
): Paint =>
  Object.assign(
    (tone: Tone, text: string): string =>
      color ? styleText(formats[background][tone], text, { validateStream: false }) : text,
    { color, unicode, links, spoken }
  )

/** These texts replace the characters beyond ASCII in the catalogues. */
const replacements: Readonly<Record<string, string>> = {
  '«': '"',
  '»': '"',
  '…': '...',
  '–': '-',
  '—': '-',
  '’': "'",
  '“': '"',
  '”': '"',
  '×': 'x',
  '✔': '+',
  '✖': 'x',
  '●': '*',
  '○': 'o',
  '◐': '~',
  '◕': '*',
  '·': '.',
  '█': '#',
  '░': '.',
  '▌': '|',
  '│': '|',
  '─': '-',
  '→': '->',
  '←': '<-',
  '↩': '\\',
  '↑': '^',
  '↓': 'v',
  '›': '>',
  '▸': '>',
  '━': '='
}

/** Finds the replacement for a line, a corner or a block. */
const asciiBox = (character: string): string | undefined => {
  if (/[─━┄┅┈┉╌╍═╴╶╸╺╼╾]/.test(character)) return '-'
  if (/[│┃┆┇┊┋╎╏║╵╷╹╻╽╿]/.test(character)) return '|'
  if (/[\u2500-\u257f]/.test(character)) return '+'
  return /[\u2580-\u259f\u25a0-\u25ff]/.test(character) ? '#' : undefined
}

/** Returns a letter without its accents, if that letter is ASCII. */
const withoutAccents = (character: string): string | undefined => /^[A-Za-z]/.exec(character.normalize('NFD'))?.[0]

const asciiFor = (character: string): string | undefined =>
  replacements[character] ?? asciiBox(character) ?? withoutAccents(character)

/** For these characters, the first character of the replacement would mislead. */
const sameWidth: Readonly<Record<string, string>> = { '→': '>' }

/** Replaces all characters beyond ASCII. A character without a replacement becomes `?`. */
export const toAscii = (text: string): string =>
  // biome-ignore lint/suspicious/noControlCharactersInRegex: control characters stay, everything beyond ASCII is replaced
  text.replace(/[^\x00-\x7f]/gu, (character) => asciiFor(character) ?? '?')

/** Works like `toAscii`, but each replacement is as wide as its character, so that columns stay aligned. */
export const toAsciiInPlace = (text: string): string =>
  splitCells(text)
    .map(({ text: character, width }) => {
      if (character.length === 1 && character < '\u0080') return character
      return (sameWidth[character] ?? asciiFor(character)?.at(0) ?? '?').repeat(width)
    })
    .join('')
