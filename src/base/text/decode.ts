// This module decodes every file that a user brings: rosters, courses, lessons and adjustments.

import { isUtf8 } from 'node:buffer'
import iconv from 'iconv-lite'
import { chardet } from 'jschardet'

/** The encoding of a file that is not Unicode is guessed. A guess can be wrong, so the user sees a sample of words. */
export interface GuessedEncoding {
  readonly encoding: string
  readonly sample: string
}

export interface ReadFile {
  readonly path: string
  readonly guessed?: GuessedEncoding | undefined
}

export interface DecodedText {
  /** The text has no byte order mark. */
  readonly text: string
  readonly hasBom: boolean
  readonly guessed?: GuessedEncoding
}

/** Editors and spreadsheets write these encodings. With fewer candidates, the library guesses short files better. */
const includeEncodings: readonly string[] = [
  ...['utf-8', 'utf-16', 'utf-16-le', 'utf-16-be'],
  ...['gb18030', 'big5hkscs', 'cp932', 'cp949'],
  ...['cp1250', 'cp1251', 'cp1252', 'cp1254', 'mac-roman']
]

/**
 * Selects the first lines with bytes beyond ASCII, which show the encoding. Given the whole file, the library takes
 * Chinese among much English for Western text. UTF-16 has zero bytes, and cannot be cut at each byte of a line end.
 */
const evidenceIn = (content: Buffer): Buffer => {
  if (content.includes(0)) return content
  const lines = content.toString('latin1').split(/(?=\n)/)
  return Buffer.from(
    lines
      .filter((line) => /[\x80-\xff]/.test(line))
      .slice(0, 100)
      .join(''),
    'latin1'
  )
}

/** Returns the first word with each character beyond ASCII, because often only one letter is misread. */
const sampleOf = (text: string): string => {
  const words = text.split(/[\0-@[-`{-\x9f]+/)
  const characters = [...new Set(text.match(/[^\0-\x9f]/gu))].slice(0, 10)
  const firstWords = characters.map((character) => words.find((word) => word.includes(character))?.slice(0, 20))
  return [...new Set(firstWords)].join(' ')
}

const guessEncoding = (content: Buffer): string => {
  const options = { includeEncodings, maxBytes: content.length + 1, compatNames: false }
  // The library names no encoding for a file that begins as a picture or a program does, for example with "BM".
  return chardet.detect(evidenceIn(content), options).encoding ?? 'utf-8'
}

export const decodeText = (content: Buffer): DecodedText => {
  // The first guess unpacks the library's models, which takes 60 ms. UTF-16 has zero bytes, and may be valid UTF-8.
  const encoding = isUtf8(content) && !content.includes(0) ? 'utf-8' : guessEncoding(content)
  // With a byte order mark, the name is `utf-16` for both orders, and iconv-lite does not read the mark.
  const defaultEncoding = content[0] === 0xfe ? 'utf-16be' : 'utf-16le'
  const marked = iconv.decode(content, encoding, { stripBOM: false, defaultEncoding })
  const hasBom = marked.startsWith('\ufeff')
  const text = hasBom ? marked.slice(1) : marked
  return { text, hasBom, ...(!encoding.startsWith('utf-') && { guessed: { encoding, sample: sampleOf(text) } }) }
}

/** Encodes an edited text as its file was encoded. UTF-16 becomes UTF-8, which keeps every character. */
export const encodeLike = ({ hasBom, guessed }: DecodedText, text: string): Buffer =>
  iconv.encode(text, guessed?.encoding ?? 'utf-8', { addBOM: hasBom })
