import { stripControl } from '../text/control.ts'

interface Bounds {
  readonly lines: number
  readonly columns: number
}

const excerptBounds: Bounds = { lines: 12, columns: 200 }

/** The beginning of an output, without control characters. A last line `…` means that there was more. */
export const makeExcerpt = (output: string, { lines, columns }: Bounds = excerptBounds): string => {
  // Only the beginning of a huge output is processed.
  const beginning = output.slice(0, lines * columns * 4)
  const shown = stripControl(beginning)
    .split('\n')
    .map((line) => line.trimEnd())
    .filter((line) => line !== '')
  const kept = shown.slice(0, lines).map((line) => shorten(line, columns))
  const isWhole = shown.length <= lines && beginning.length === output.length
  return isWhole ? kept.join('\n') : [...kept, '…'].join('\n')
}

/** A text as one short line without control characters. */
export const oneLine = (text: string, columns = 120): string =>
  shorten(
    stripControl(text.slice(0, columns * 4))
      .replace(/\s+/g, ' ')
      .trim(),
    columns
  )

const shorten = (line: string, columns: number): string => {
  const characters = [...line]
  return characters.length > columns ? `${characters.slice(0, columns - 1).join('')}…` : line
}
