import { stripControl } from '../../base/text/control.ts'

interface Bounds {
  readonly lines: number
  readonly columns: number
}

const excerptBounds: Bounds = { lines: 12, columns: 200 }

/** Returns the beginning of an output, without control characters. A last line `…` means that there was more. */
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

/** Lists the beginnings of the words in the name of a fact: `clust` and `size` for `galera.clusterSize`. */
const listStems = (fact: string): readonly string[] =>
  fact
    .slice(fact.indexOf('.') + 1)
    .split(/(?=[A-Z])/)
    .flatMap((word) => (word.length < 4 ? [] : word.slice(0, 5).toLowerCase()))

/**
 * Makes an excerpt of the lines that some facts were read from. Facts have the names that the systems use, so these
 * lines have the most words of a fact's name, or one of its values. Without such lines, the excerpt is the beginning.
 */
export const makeFocusedExcerpt = (output: string, facts: readonly string[], values: readonly string[]): string => {
  const lines = output
    .slice(0, 100_000)
    .split('\n')
    .filter((line) => line.trim() !== '')
  if (lines.length <= excerptBounds.lines) return makeExcerpt(output)
  const signs = [
    ...facts.flatMap(listStems),
    ...values.flatMap((value) => (value.length < 4 ? [] : value.toLowerCase()))
  ]
  const best = lines
    .map((line, at) => ({ line, at, score: signs.filter((sign) => line.toLowerCase().includes(sign)).length }))
    .filter(({ score }) => score > 0)
    .toSorted((one, other) => other.score - one.score)
    .slice(0, excerptBounds.lines)
    .toSorted((one, other) => one.at - other.at)
  return best.length === 0 ? makeExcerpt(output) : `${makeExcerpt(best.map(({ line }) => line).join('\n'))}\n…`
}

/** Turns a text into one short line without control characters. */
export const toOneLine = (text: string, columns = 120): string =>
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
