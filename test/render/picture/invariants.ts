// These rules hold for every picture of a cluster, whether the model or real controllers are behind it.

import { countHolders, findSide, type Picture, type PictureNode } from '../../../src/render/picture/state.ts'

export interface Truth {
  /** A side needs this many votes, and all members together have `expected` votes. Galera has neither number. */
  readonly votes?: { readonly needed: number; readonly expected: number } | undefined
  readonly mayBeCut: boolean
}

const isLost = ({ state }: PictureNode) => state === 'off' || state === 'hung' || state === 'outside'

const pictureRules: Record<string, (picture: Picture, truth: Truth) => boolean> = {
  'the boxes keep their places': ({ nodes }) => nodes.every(({ number }, index) => number === index + 1),
  'the votes are those that the cluster expects': ({ nodes }, { votes }) =>
    nodes.every(({ vote }) => vote === undefined || vote.expected === votes?.expected),
  'a minority has no quorum unless it is configured so': ({ nodes }, { votes }) =>
    nodes.every(({ vote }) => vote?.verdict !== 'quorum' || vote.votes >= (votes?.needed ?? 1)),
  'nobody answers at a VIP that nobody holds': ({ nodes, users }) =>
    (users !== 'served' && users !== 'split') ||
    nodes.some(({ holdsVip, state }) => holdsVip && state !== 'hung' && state !== 'off'),
  'the VIP is held exactly if a box holds it': (picture) => (picture.vip === 'held') === countHolders(picture) > 0,
  'a machine that is off holds and runs nothing': ({ nodes }) =>
    nodes.every((node) => node.state !== 'off' || !(node.holdsVip || node.vote || node.resources?.length)),
  'a cut is drawn only between running machines': ({ nodes, sides }) =>
    sides.flat().every((number) => nodes[number - 1]?.state === 'running'),
  'a cut is drawn only where the network is cut': ({ sides }, { mayBeCut }) => mayBeCut || sides.length < 2,
  'a member that counts a lost or cut-off machine has not noticed yet': (picture) =>
    picture.nodes.every((node) => {
      const mayBeMember = (other: PictureNode) =>
        !isLost(other) && [-1, findSide(picture, node)].includes(findSide(picture, other))
      return !node.vote || node.vote.verdict === 'behind' || node.vote.votes <= picture.nodes.filter(mayBeMember).length
    })
}

/** Each pattern has the names of controllers as its first group. What the sentence says has to hold for their boxes. */
const sentenceRules: readonly (readonly [string, (node: PictureNode, picture: Picture) => boolean])[] = [
  ['counts? [^.]*which is quorum', ({ vote }) => vote?.verdict === 'quorum'],
  ['(?:counts?|has|have) [^.]*which is no quorum', ({ vote }) => vote?.verdict === 'no-quorum'],
  ['ha(?:s|ve) not noticed', ({ vote }) => vote?.verdict === 'behind'],
  ['(?:still )?(?:holds?|takes|keeps) the VIP', ({ holdsVip }) => holdsVip],
  ['gives the VIP up', ({ holdsVip }) => !holdsVip],
  ['hangs', ({ state }) => state === 'hung'],
  ['has lost its power', ({ state }) => state === 'off'],
  ['is off(?:, so the others|\\. So)', ({ state }) => state === 'off'],
  ['has started', ({ state }) => state === 'joining']
]

const wholeSentenceRules: readonly (readonly [RegExp, (picture: Picture) => boolean])[] = [
  [/No controller holds the VIP|nobody takes the VIP/, ({ vip }) => vip === 'free'],
  [/because no side has quorum/, ({ nodes }) => nodes.every(({ vote }) => vote?.verdict !== 'quorum')],
  [/Users get answers/, ({ users }) => users === 'served'],
  [/Users get NO answer/, ({ users }) => users === 'unserved'],
  [/controllers hear each other/, ({ nodes, sides }) => sides[0]?.length === nodes.length]
]

const names = String.raw`((?:controller\d(?:, and |, | and )?)+)`

/** Lists the rules that a picture and its English sentence break. */
export const listViolations = (picture: Picture, sentence: string, truth: Truth): readonly string[] => {
  const listNamed = (pattern: string) =>
    [...sentence.matchAll(new RegExp(`${names} ${pattern}`, 'g'))].flatMap(([, named = '']) =>
      picture.nodes.filter(({ number }) => named.includes(`controller${number}`))
    )
  return [
    ...Object.entries(pictureRules).flatMap(([name, holds]) => (holds(picture, truth) ? [] : name)),
    ...[
      ...sentenceRules.filter(([pattern, holds]) => !listNamed(pattern).every((node) => holds(node, picture))),
      ...wholeSentenceRules.filter(([pattern, holds]) => pattern.test(sentence) && !holds(picture))
    ].map(([pattern]) => `the sentence agrees with the boxes (${pattern})`)
  ]
}
