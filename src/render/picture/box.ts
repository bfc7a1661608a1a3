// This module draws one controller of the picture as a box.

import { stripControl } from '../../base/text/control.ts'
import type { Messages } from '../../i18n/messages.ts'
import { fitText, measureWidth } from '../terminal/cells.ts'
import type { Paint, Tone } from '../terminal/paint.ts'
import { countHolders, type Picture, type PictureNode, pictureServices, serviceNames } from './state.ts'
import { getMachineTone, serviceTones, verdictTones } from './tones.ts'

export interface Canvas {
  readonly picture: Picture
  readonly words: Messages['picture']
  readonly paint: Paint
  /** Each box has this width, with its edges. */
  readonly boxWidth: number
  /** A brief box has no rows for services and resources. */
  readonly isBrief: boolean
}

type Piece = readonly [Tone | undefined, string]

const nothing: Piece = [undefined, '']

/** From this width on, a row of a box has a label and a value. */
const wideFrom = 22

/** A sign repeats the tone of a service, for a terminal without colours. */
const signs = { good: '● ', accent: '● ', warning: '◐ ', bad: '✖ ', quiet: '' } as const

/** Returns the pairs of labels and values. All boxes have the same rows, so that the rows line up. */
const listRows = (
  node: PictureNode,
  { picture, words, paint, boxWidth, isBrief }: Canvas
): (readonly [Piece, Piece])[] => {
  const { vote, number, services, resources = [] } = node
  const isWide = boxWidth >= wideFrom
  const hasDetails = isWide && !isBrief
  const isAnywhere = (has: (other: PictureNode) => unknown): boolean => picture.nodes.some(has)
  const rows: (readonly [Piece, Piece] | false)[] = [
    [
      ['strong', `${isWide ? 'controller' : 'c'}${number}`],
      [getMachineTone(node), node.isBeingFenced && node.state !== 'off' ? words.beingFenced : words.states[node.state]]
    ],
    isAnywhere((other) => other.vote) &&
      (vote === undefined
        ? [nothing, nothing]
        : [
            [undefined, words.votes(vote)],
            [verdictTones[vote.verdict], words.verdicts[vote.verdict]]
          ]),
    ...pictureServices.map((service): readonly [Piece, Piece] | false => {
      if (!hasDetails || !isAnywhere((other) => other.services?.[service])) return false
      const word = services?.[service]
      if (word === undefined) return [nothing, nothing]
      return [
        [word === 'unknown' ? 'quiet' : undefined, serviceNames[service]],
        [serviceTones[word], (paint.unicode ? signs[serviceTones[word]] : '') + words.services[word]]
      ]
    }),
    hasDetails && isAnywhere((other) => other.resources) && [['accent', stripControl(resources.join(' '))], nothing],
    isAnywhere((other) => other.hasDeadBmc) && [['bad', node.hasDeadBmc ? words.deadBmc : ''], nothing]
  ]
  return rows.filter((row) => row !== false)
}

const paintPiece = ([tone, text]: Piece, paint: Paint): string => (tone && text ? paint(tone, text) : text)

/** Puts a piece in the middle of a width, so that its middle cell is the cell that `findMiddle` gives. */
export const centrePiece = (piece: Piece, width: number, paint: Paint, fill: Piece = [undefined, ' ']): string => {
  const text = fitText(piece[1], width)
  const before = Math.max(0, Math.min(findMiddle(width) - findMiddle(measureWidth(text)), width - measureWidth(text)))
  const margin = (count: number): string => paintPiece([fill[0], fill[1].repeat(count)], paint)
  return margin(before) + paintPiece([piece[0], text], paint) + margin(width - before - measureWidth(text))
}

export const findMiddle = (width: number): number => Math.floor(width / 2)

const layOutRow = ([label, value]: readonly [Piece, Piece], { boxWidth, paint }: Canvas): readonly string[] => {
  const inner = boxWidth - 2
  if (boxWidth < wideFrom)
    return (value === nothing && label !== nothing ? [label] : [label, value]).map((piece) =>
      centrePiece(piece, inner, paint)
    )
  const padding = ' '.repeat(inner >= 24 ? 1 : 0)
  const room = inner - 2 * padding.length - measureWidth(value[1])
  const text = fitText(label[1], room - (value[1] === '' ? 0 : 1))
  const gap = ' '.repeat(room - measureWidth(text))
  return [padding + paintPiece([label[0], text], paint) + gap + paintPiece(value, paint) + padding]
}

/** @param port stands in the middle of the lower edge, where the network begins */
export const drawBox = (node: PictureNode, port: Piece, canvas: Canvas): readonly string[] => {
  const { picture, paint, boxWidth } = canvas
  const isLost = getMachineTone(node) === 'bad'
  const vipTone = countHolders(picture) > 1 || node.state === 'hung' ? 'bad' : 'accent'
  const tone = isLost ? 'bad' : node.holdsVip ? vipTone : 'quiet'
  const [across, upright] = ['off', 'hung', 'silent'].includes(node.state) ? ['╌', '╎'] : ['─', '│']
  const drawEdge = (left: string, middle: Piece, right: string): string =>
    paint(tone, left) + centrePiece(middle, boxWidth - 2, paint, [tone, across]) + paint(tone, right)
  return [
    drawEdge('╭', node.holdsVip ? [vipTone, '[ VIP ]'] : nothing, '╮'),
    ...listRows(node, canvas)
      .flatMap((row) => layOutRow(row, canvas))
      .map((row) => paint(tone, upright) + row + paint(tone, upright)),
    drawEdge('╰', port, '╯')
  ]
}
