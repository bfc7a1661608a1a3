import type xterm from '@xterm/headless'
import type { TerminalSize } from './terminal.ts'

/** The terminal has eight normal colours, followed by eight bright colours. */
const palette = [
  '#1e1e2e',
  '#e06c75',
  '#98c379',
  '#e5c07b',
  '#61afef',
  '#c678dd',
  '#56b6c2',
  '#c8ccd4',
  '#6b7280',
  '#f28b92',
  '#b5dd9a',
  '#f5d99b',
  '#8cc4f5',
  '#d79eea',
  '#7fd0da',
  '#ffffff'
] as const
const defaultBackground = '#16181d'
const defaultForeground = '#d7dae0'

const cell = { width: 8.4, height: 18 }
const margin = 12

/** A run has neighbouring cells of a row in the same style. */
interface TextRun {
  readonly x: number
  readonly cells: number
  readonly text: string
  readonly color: string
  readonly background: string | undefined
  readonly isBold: boolean
}

const colorOf = (index: number, isPalette: boolean, isRgb: boolean, otherwise: string): string =>
  isRgb ? `#${index.toString(16).padStart(6, '0')}` : isPalette ? (palette[index] ?? otherwise) : otherwise

const styleOf = (one: xterm.IBufferCell): Pick<TextRun, 'color' | 'background' | 'isBold'> => {
  const front = colorOf(one.getFgColor(), one.isFgPalette(), one.isFgRGB(), defaultForeground)
  const back = one.isBgDefault()
    ? undefined
    : colorOf(one.getBgColor(), one.isBgPalette(), one.isBgRGB(), defaultBackground)
  const isBold = one.isBold() !== 0
  if (one.isInverse() !== 0) return { color: back ?? defaultBackground, background: front, isBold }
  return { color: one.isDim() !== 0 ? '#8b909c' : front, background: back, isBold }
}

const textRunsOf = (line: xterm.IBufferLine, columns: number): readonly TextRun[] => {
  const runs: TextRun[] = []
  for (let x = 0; x < columns; x += 1) {
    const one = line.getCell(x)
    // The second half of a wide character has no cell of its own.
    if (one === undefined || one.getWidth() === 0) continue
    const style = styleOf(one)
    const text = one.getChars() === '' ? ' ' : one.getChars()
    const last = runs.at(-1)
    const isSame = last?.color === style.color && last.background === style.background && last.isBold === style.isBold
    // Each wide character is a run of its own, because fonts disagree with terminals about its width.
    if (last !== undefined && isSame && one.getWidth() === 1 && last.cells === last.text.length) {
      runs[runs.length - 1] = { ...last, cells: last.cells + 1, text: last.text + text }
    } else runs.push({ ...style, x, cells: one.getWidth(), text })
  }
  return runs
}

const escaped = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;')

const rounded = (value: number): string => String(Math.round(value * 10) / 10)

const drawn = ({ x, cells, text, color, background, isBold }: TextRun, row: number): string => {
  const left = margin + x * cell.width
  const width = cells * cell.width
  const top = margin + row * cell.height
  const box =
    background === undefined
      ? ''
      : `<rect x="${rounded(left)}" y="${rounded(top)}" width="${rounded(width)}" height="${cell.height}" fill="${background}"/>`
  const weight = isBold ? ' font-weight="bold"' : ''
  const attributes = `y="${rounded(top + 13.5)}" fill="${color}"${weight}`
  // SVG collapses spaces, so each group of words gets its own position.
  const words = [...text.matchAll(/\S+(?: \S+)*/g)].map(({ 0: word, index }) => {
    const length = word === text ? width : word.length * cell.width
    return `<text x="${rounded(left + index * cell.width)}" textLength="${rounded(length)}" ${attributes}>${escaped(word)}</text>`
  })
  return box + words.join('')
}

/** Draws the rows of the screen. Every character is in its cell, whatever the font. */
export const drawFrame = (buffer: xterm.IBuffer, { columns, rows }: TerminalSize): readonly string[] =>
  Array.from({ length: rows }, (_, row) => {
    const line = buffer.getLine(buffer.baseY + row)
    return line === undefined
      ? ''
      : textRunsOf(line, columns)
          .map((run) => drawn(run, row))
          .join('')
  }).filter((line) => line !== '')

const pictureOf = (lines: readonly string[], { columns, rows }: TerminalSize): string => {
  const width = rounded(2 * margin + columns * cell.width)
  const height = rounded(2 * margin + rows * cell.height)
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}">`,
    `<rect width="100%" height="100%" rx="8" fill="${defaultBackground}"/>`,
    '<g font-family="ui-monospace, SFMono-Regular, Menlo, Consolas, monospace" font-size="14">',
    ...lines,
    '</g></svg>',
    ''
  ].join('\n')
}

export const drawSvg = (buffer: xterm.IBuffer, size: TerminalSize): string => pictureOf(drawFrame(buffer, size), size)

/** Shows frames in a loop, each for `seconds`. A viewer without animation shows the last frame. */
export const drawMovingSvg = (frames: readonly (readonly string[])[], seconds: number, size: TerminalSize): string => {
  // A row that several frames have is drawn once.
  const lines = [...new Set(frames.flat())].map((line) => {
    const states = frames.map((frame) => (frame.includes(line) ? 'visible' : 'hidden'))
    const changes = states.flatMap((state, index) =>
      state === states[index - 1] ? [] : { state, at: index / frames.length }
    )
    const timing = `values="${changes.map(({ state }) => state).join(';')}" keyTimes="${changes.map(({ at }) => at.toFixed(4)).join(';')}"`
    const animation = `<animate attributeName="visibility" calcMode="discrete" ${timing} dur="${rounded(frames.length * seconds)}s" repeatCount="indefinite"/>`
    return `<g visibility="${states.at(-1)}">${changes.length > 1 ? animation : ''}${line}</g>`
  })
  return pictureOf(lines, size)
}
