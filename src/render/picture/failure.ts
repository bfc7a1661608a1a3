// This module lays out one step of a failure, for the model, for a learner's own fault, and for the replay of a drill.

import { stripControl } from '../../base/text/control.ts'
import type { Messages } from '../../i18n/messages.ts'
import { fitExactly, fitText, measureWidth } from '../terminal/cells.ts'
import type { Paint, Tone } from '../terminal/paint.ts'
import { wrapText } from '../terminal/wrap.ts'
import { drawPicture } from './picture.ts'
import type { Evidence, Picture } from './state.ts'

/** A lane has one sign for each second, or in the model for each step. */
export interface Lane {
  readonly label: string
  /** The signs mean answered (`=`), slow (`~`), partly failed (`!`), failed (`x`) and not measured (a space). */
  readonly signs: string
}

export interface Requests {
  readonly lanes: readonly Lane[]
  /** The step is at this index of the signs. The index may have a fraction. */
  readonly cursor: number
  /** This text stands beside the cursor, and tells the outage. */
  readonly note?: string | undefined
}

export interface FailureView {
  readonly picture?: Picture | undefined
  readonly sentence: string
  readonly evidence?: Evidence | undefined
  readonly requests?: Requests | undefined
}

/** The looks are in the order from good to bad, and differ also without colours. */
const looks = [
  { sign: ' ', tone: 'quiet', glyph: ' ' },
  { sign: '=', tone: 'good', glyph: '█' },
  { sign: '~', tone: 'warning', glyph: '▄' },
  { sign: '!', tone: 'bad', glyph: '▄' },
  { sign: 'x', tone: 'bad', glyph: '×' }
] as const satisfies readonly { sign: string; tone: Tone; glyph: string }[]

const rankOf = (sign: string): number => looks.findIndex((look) => look.sign === sign)

/** Returns the worst of some signs, so that a short outage never disappears. */
export const findWorstSign = (signs: Iterable<string>): string =>
  looks[Math.max(0, ...Array.from(signs, rankOf))]?.sign ?? ' '

/** One sign takes at most this many columns, so that a young time line has room to grow. */
const maxZoom = 4

/** Draws the time line of the requests, and the cursor below it. */
export const drawRequests = (
  { lanes, cursor, note = '' }: Requests,
  columns: number,
  paint: Paint
): readonly string[] => {
  if (paint.spoken) return [note]
  const labelWidth = Math.max(0, ...lanes.map(({ label }) => measureWidth(label) + 1))
  const [room, length] = [columns - labelWidth, Math.max(1, ...lanes.map(({ signs }) => signs.length))]
  const zoom = length <= room ? Math.min(maxZoom, Math.floor(room / length)) : room / length
  const width = Math.min(room, Math.round(length * zoom))
  const drawLane = ({ label, signs }: Lane): string => {
    const shown = Array.from({ length: width }, (_, column) =>
      findWorstSign(signs.slice(Math.floor(column / zoom), Math.ceil((column + 1) / zoom)))
    )
    const painted = shown.join('').replace(/(\S)\1*/g, (run, sign: string) => {
      const { tone, glyph } = looks[rankOf(sign)] ?? looks[0]
      return paint(tone, paint.unicode ? glyph.repeat(run.length) : run)
    })
    return paint('quiet', fitExactly(label, labelWidth)) + painted
  }
  const at = labelWidth + Math.max(0, Math.min(width - 1, Math.floor(cursor * zoom)))
  const mark = paint('strong', paint.unicode ? '▲' : '^')
  const isNoteBefore = measureWidth(note) > columns - at - 2 && at > columns / 2
  const shownNote = fitText(note, isNoteBefore ? at - 1 : columns - at - 2)
  const before = isNoteBefore ? `${shownNote} ` : ''
  const below = ' '.repeat(at - measureWidth(before)) + before + mark + (isNoteBefore ? '' : ` ${shownNote}`)
  return [...lanes.map(drawLane), below.trimEnd()]
}

export const drawEvidence = ({ node, command, line }: Evidence, columns: number, paint: Paint): readonly string[] => [
  paint('quiet', fitText(`controller${node}# ${stripControl(command)}`, columns)),
  paint('keyword', fitText(stripControl(line), columns))
]

/** The sentence and the evidence get this many rows together, so that the rows below them stay in their place. */
const textRows = 4

/** Lays out a step in at most this many rows. In a low window, the services go first, and then the last rows. */
export const drawFailure = (
  { picture, sentence, evidence, requests }: FailureView,
  { columns, rows }: { readonly columns: number; readonly rows: number },
  messages: Messages,
  paint: Paint
): readonly string[] => {
  const text = [
    ...wrapText(stripControl(sentence), columns).map((row) => paint('strong', row)),
    ...(evidence ? drawEvidence(evidence, columns, paint) : [])
  ]
  const lane = requests ? drawRequests(requests, columns, paint) : []
  const draw = (height: 'brief' | 'usual' | 'tall'): readonly string[] =>
    picture ? drawPicture(picture, { columns, height }, messages, paint) : []
  // The height must not depend on the step, or the picture would jump.
  const spare = rows - draw('usual').length - textRows - lane.length
  const height = spare >= 4 ? 'tall' : spare >= -1 ? 'usual' : 'brief'
  const space = height === 'tall' && !paint.spoken ? [''] : []
  const filler = Array<string>(Math.max(0, Math.min(textRows, textRows + spare) - text.length)).fill('')
  return [...draw(height), ...space, ...text, ...filler, ...space, ...lane].slice(0, rows)
}
