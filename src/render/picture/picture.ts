// The picture of a cluster is a pure function of a small state.

import type { Messages } from '../../i18n/messages.ts'
import { fitText, measureWidth } from '../terminal/cells.ts'
import type { Paint, Tone } from '../terminal/paint.ts'
import { listNodes, type Picture, type PictureNode, type PictureSide } from './state.ts'

/** The box of a controller has this inner width. Seven boxes and a cut fit into 80 columns. */
const innerWidth = 8

const centre = (text: string, width: number): string => {
  const shown = fitText(text, width)
  const margin = width - measureWidth(shown)
  return ' '.repeat(Math.floor(margin / 2)) + shown + ' '.repeat(Math.ceil(margin / 2))
}

const hasTwoHolders = (picture: Picture): boolean => listNodes(picture).filter(({ holdsVip }) => holdsVip).length > 1

const databaseTones = { writes: 'accent', ready: 'good', waits: 'warning', down: 'bad' } as const

const drawNode = (node: PictureNode, picture: Picture, { picture: words }: Messages, paint: Paint): string[] => {
  const isVipTwice = hasTwoHolders(picture)
  const { database } = node
  const hasDatabases = listNodes(picture).some((other) => other.database !== undefined)
  const inBox = (text: string, tone: Tone): string => `|${paint(tone, centre(text, innerWidth))}|`
  const edge = `+${'-'.repeat(innerWidth)}+`
  const state = node.isBeingFenced ? words.beingFenced : words.states[node.state]
  const vip = isVipTwice ? '!!VIP!!' : '[ VIP ]'
  return [
    edge,
    inBox(`c${node.number}`, 'strong'),
    inBox(state, node.state === 'running' && !node.isBeingFenced ? 'good' : 'bad'),
    inBox(node.holdsVip ? vip : '', isVipTwice ? 'bad' : 'accent'),
    ...(hasDatabases ? [inBox(database ? words.databases[database] : '', databaseTones[database ?? 'ready'])] : []),
    node.hasDeadBmc ? `+${paint('bad', centre(words.deadBmc, innerWidth))}+` : edge
  ]
}

const drawSide = (side: PictureSide, picture: Picture, messages: Messages, paint: Paint): readonly string[] => {
  const { picture: words } = messages
  const boxes = side.nodes.map((node) => drawNode(node, picture, messages, paint))
  const width = boxes.length * (innerWidth + 3) - 1
  const isHeard = (index: number): boolean => side.nodes[index]?.state === 'running'
  // The second row shows the network, as a line between the controllers that answer.
  const join = (row: number): string =>
    boxes
      .map((box, index) => {
        const isLinked =
          side.nodes.some((_, at) => at < index && isHeard(at)) &&
          side.nodes.some((_, at) => at >= index && isHeard(at))
        return (index === 0 ? '' : row === 1 && isLinked ? '=' : ' ') + box[row]
      })
      .join('')
  const isAlive = side.nodes.some((_, index) => isHeard(index))
  const below = isAlive
    ? [words.votes(side.votes, listNodes(picture).length), side.hasQuorum ? words.quorum : words.noQuorum]
    : ['', '']
  return [
    ...(boxes[0] ?? []).map((_, row) => join(row)),
    ...below.map((text) => paint(side.hasQuorum ? 'good' : 'bad', centre(text, width)))
  ]
}

/** Returns the row above the boxes. A picture without users and with at most one holder of the VIP has no such row. */
const describeUsers = (picture: Picture, { picture: words }: Messages): readonly string[] => {
  const sentences = [hasTwoHolders(picture) ? words.twoHolders : [], picture.users ? words.users[picture.users] : []]
  return sentences.flat().length === 0 ? [] : [sentences.flat().join(' ')]
}

/** Describes the picture in sentences, for a screen reader. */
const describePicture = (picture: Picture, messages: Messages): readonly string[] => {
  const { picture: words } = messages
  const total = listNodes(picture).length
  return [
    ...describeUsers(picture, messages),
    ...(picture.sides.length > 1 ? [words.spoken.cut] : []),
    ...picture.sides.flatMap((side, index) => [
      ...(side.nodes.some(({ state }) => state === 'running')
        ? [words.spoken.side({ ...side, total, number: picture.sides.length > 1 ? index + 1 : undefined })]
        : []),
      side.nodes.map(words.spoken.node).join(' ')
    ])
  ]
}

/** Draws the rows of the picture. The rows need neither colours nor more than ASCII. */
export const drawPicture = (picture: Picture, messages: Messages, paint: Paint): readonly string[] => {
  if (paint.spoken) return describePicture(picture, messages)
  const sides = picture.sides.map((side) => drawSide(side, picture, messages, paint))
  // The last two rows have the votes, and the cut is drawn only between the boxes.
  const rows = (sides[0] ?? []).map((_, row, { length }) =>
    sides.map((side) => side[row]).join(row < length - 2 ? paint('bad', ' X ') : '   ')
  )
  const isWell = picture.users === 'served' && !hasTwoHolders(picture)
  return [...describeUsers(picture, messages).map((row) => paint(isWell ? 'good' : 'bad', row)), ...rows]
}
