// The picture of a cluster is a pure function of a small state: the users, the VIP, the controllers, and their network.

import { stripControl } from '../../base/text/control.ts'
import type { Messages } from '../../i18n/messages.ts'
import { measureWidth } from '../terminal/cells.ts'
import { type Paint, type Tone, toAscii } from '../terminal/paint.ts'
import { wrapText } from '../terminal/wrap.ts'
import { type Canvas, centrePiece, drawBox, findMiddle } from './box.ts'
import { describeHead, describePicture } from './spoken.ts'
import { countHolders, findSide, type Picture, type PictureNode } from './state.ts'
import { userTones } from './tones.ts'

export interface PictureRoom {
  readonly columns: number
  /** A `brief` picture leaves the services out. A `tall` picture has more room between the users and the VIP. */
  readonly height?: 'brief' | 'usual' | 'tall'
}

/** In a wider box, the eye loses the way from a label to its value. */
const maxBoxWidth = 52

interface Layout extends Canvas {
  readonly width: number
  /** Gives the column of a box's middle. */
  readonly findColumn: (node: PictureNode) => number
}

/** A cell is empty if the character before it is two columns wide. */
type Cell = readonly [Tone, string]

const createRow = (width: number): Cell[] => Array<Cell>(width).fill(['quiet', ' '])

const putLabel = (row: Cell[], middle: number, tone: Tone, text: string): void => {
  const width = measureWidth(text)
  const first = Math.max(0, Math.min(middle - findMiddle(width), row.length - width))
  row.splice(first, width, [tone, text], ...Array<Cell>(width - 1).fill([tone, '']))
}

const paintRow = (row: readonly Cell[], paint: Paint): string => {
  const runs: [Tone, string][] = []
  for (const [tone, text] of row) {
    const last = runs.at(-1)
    if (last?.[0] === tone) last[1] += text
    else runs.push([tone, text])
  }
  return runs.map(([tone, text]) => (text.trim() === '' ? text : paint(tone, text))).join('')
}

/** Draws the way of a request, from the VIP to each of its holders. */
const drawWay = ({ picture, words, paint, width, findColumn }: Layout): string => {
  const row = createRow(width)
  const middle = findMiddle(width)
  const holders = picture.nodes.filter(({ holdsVip }) => holdsVip)
  const isWell = holders.length === 1 && holders[0]?.state !== 'hung'
  const tone = picture.vip === 'unknown' ? 'warning' : isWell ? 'accent' : 'bad'
  const columns = holders.map(findColumn)
  const [first, last] = [Math.min(middle, ...columns), Math.max(middle, ...columns)]
  row.fill([tone, '━'], first, last + 1)
  for (const column of columns) row[column] = [tone, column === first ? '┏' : column === last ? '┓' : '┳']
  const label = picture.vip === 'held' || picture.vip === undefined ? 'VIP' : words.vip[picture.vip]
  putLabel(row, middle, tone, `( ${label} )`)
  return paintRow(row, paint)
}

/** Tells whether a member stands between two members of another side. The line of that side passes below its box. */
const isEnclosed = (picture: Picture, node: PictureNode): boolean =>
  findSide(picture, node) >= 0 &&
  picture.sides.some(
    (side) => !side.includes(node.number) && Math.min(...side) < node.number && node.number < Math.max(...side)
  )

const listWired = (picture: Picture): readonly PictureNode[] => {
  const wired = picture.nodes.filter((node) => findSide(picture, node) >= 0 && !isEnclosed(picture, node))
  return wired.length > 1 ? wired : []
}

const labelCut = ({ words, paint, boxWidth }: Layout): string => {
  const sign = paint.unicode ? '✖' : 'X'
  return boxWidth >= 20 ? ` ${sign} ${words.cut} ${sign} ` : ` ${sign} `
}

/** Draws the network between the members, with a mark wherever two sides meet. */
const drawNetwork = (layout: Layout): string => {
  const { picture, paint, width, findColumn } = layout
  const row = createRow(width)
  const wired = listWired(picture)
  for (const [index, node] of wired.entries()) {
    const [before, column] = [wired[index - 1], findColumn(node)]
    row[column] = ['quiet', before === undefined ? '└' : index === wired.length - 1 ? '┘' : '┴']
    if (before === undefined) continue
    const isCut = findSide(picture, before) !== findSide(picture, node)
    row.fill(isCut ? ['bad', '╌'] : ['quiet', '─'], findColumn(before) + 1, column)
    if (isCut) putLabel(row, Math.round((findColumn(before) + column) / 2), 'bad', labelCut(layout))
  }
  return paintRow(row, paint)
}

/** Draws rows that have exactly the given width. A screen reader gets sentences. */
export const drawPicture = (
  picture: Picture,
  { columns, height = 'usual' }: PictureRoom,
  messages: Messages,
  paint: Paint
): readonly string[] => {
  if (paint.spoken) return describePicture(picture, messages).flatMap((text) => wrapText(stripControl(text), columns))
  const { nodes, users } = picture
  const share = Math.floor(columns / nodes.length)
  const gap = share >= 32 ? 2 : share >= 22 ? 1 : 0
  const boxWidth = Math.min(maxBoxWidth, Math.floor((columns + gap) / nodes.length) - gap)
  const width = nodes.length * (boxWidth + gap) - gap
  const findColumn = (node: PictureNode): number => nodes.indexOf(node) * (boxWidth + gap) + findMiddle(boxWidth)
  const layout = { picture, words: messages.picture, paint, boxWidth, isBrief: height === 'brief', width, findColumn }
  const boxes = nodes.map((node) => {
    if (isEnclosed(picture, node)) return drawBox(node, ['bad', labelCut(layout)], layout)
    return drawBox(node, ['quiet', listWired(picture).includes(node) ? '┬' : ''], layout)
  })
  const headTone = countHolders(picture) > 1 ? 'bad' : userTones[users ?? 'unknown']
  const head = describeHead(picture, messages)
  const rows = [
    ...(head === '' ? [] : wrapText(head, width).map((row) => centrePiece([headTone, row], width, paint))),
    ...(users && height === 'tall' ? [centrePiece([headTone, users === 'served' ? '┃' : '╏'], width, paint)] : []),
    ...(picture.vip ? [drawWay(layout)] : []),
    ...(boxes[0] ?? []).map((_, row) => boxes.map((box) => box[row]).join(' '.repeat(gap))),
    drawNetwork(layout)
  ]
  const [before, after] = [Math.floor((columns - width) / 2), Math.ceil((columns - width) / 2)]
  return rows.map((row) => {
    const placed = ' '.repeat(before) + row + ' '.repeat(after)
    return paint.unicode ? placed : placed.replace(/[\u2500-\u257f]/g, toAscii)
  })
}
