// This module turns a play of the model into the view of a failure, which the terminal and the site draw.

import type { Language } from '../../i18n/messages.ts'
import { quoteOffline, quoteQuorate, quoteTotalVotes, quoteUnclean } from '../../render/picture/evidence.ts'
import type { FailureView } from '../../render/picture/failure.ts'
import type { Evidence, Picture, PictureNode, Vote } from '../../render/picture/state.ts'
import type { Scene } from './goal.ts'
import { getPresentMoment, type Play } from './play.ts'
import {
  countQuorums,
  listNumbers,
  listPartitions,
  listReactions,
  type ModelNode,
  type Moment,
  type World
} from './rules.ts'

export const toPicture = (world: World, isPlain = false): Picture => {
  const { nodes: expected, quorum } = world.settings
  const sides = listPartitions(world).map(listNumbers).toSorted()
  const findVote = ({ number, members }: ModelNode): Vote | undefined => {
    const side = sides.find((numbers) => numbers.includes(number))
    if (side === undefined || members.length === 0) return undefined
    const verdict = members.join() !== side.join() ? 'behind' : side.length >= quorum ? 'quorum' : 'no-quorum'
    return { votes: members.length, expected, verdict }
  }
  const nodes = world.nodes.map(
    (node): PictureNode => ({
      number: node.number,
      state: node.state,
      holdsVip: node.holdsVip,
      hasDeadBmc: node.hasDeadBmc,
      isBeingFenced: !isPlain && node.fence !== undefined,
      vote: isPlain ? undefined : findVote(node)
    })
  )
  const answering = nodes.filter(({ holdsVip, state }) => holdsVip && state === 'running').length
  return {
    nodes,
    sides,
    vip: nodes.some(({ holdsVip }) => holdsVip) ? 'held' : 'free',
    users: answering === 0 ? 'unserved' : answering === 1 ? 'served' : 'split'
  }
}

/** Describes the last step and its reason. After the final step, the text also explains how things stay. */
export const describeMoment = ({ step, world }: Moment, { messages }: Language, isPlain = false): string => {
  const { steps, stays, plain } = messages.quorumModel
  const { nodes: total, quorum, policy, fencing } = world.settings
  const nameAll = (numbers: readonly number[]): string =>
    messages.picture.joinNames(numbers.map((number) => `controller${number}`))
  const numbers = 'node' in step ? [step.node] : 'nodes' in step ? step.nodes : []
  const side = 'side' in step ? step.side : []
  const facts = {
    ...{ node: nameAll(numbers), isOne: numbers.length === 1, next: nameAll(numbers.map((number) => number + 1)) },
    ...{ side: nameAll(side), votes: side.length, total, quorum, policy, fencing, hasQuorum: side.length >= quorum }
  }
  const happened = (isPlain ? { ...steps, ...plain.steps } : steps)[step.kind](facts)
  if (step.kind === 'ask-bmc' && world.hadRace) return messages.cli.sentences([happened, stays.race])
  if (listReactions(world).length > 0) return happened
  const minority = listPartitions(world).filter(({ length }) => length < quorum)
  const reasons = world.nodes.flatMap((holder) => {
    const named = { node: nameAll([holder.number]), policy }
    if (!holder.holdsVip) return []
    if (holder.state === 'hung') return stays.hung(named)
    return minority.some((nodes) => nodes.includes(holder)) ? stays.withoutQuorum(named) : []
  })
  const isStuck = countQuorums(world) === 0 && !world.nodes.some(({ holdsVip }) => holdsVip)
  return messages.cli.sentences([
    happened,
    ...reasons,
    ...(countQuorums(world) > 1 ? [stays.quorums(countQuorums(world))] : []),
    ...(world.hadRace ? [stays.afterRace] : []),
    ...(isStuck ? [isPlain ? plain.nobody : stays.nobody] : [])
  ])
}

/** Gives the line that a real controller would print at a step. */
const findEvidence = ({ step, world }: Moment): Evidence | undefined => {
  const [largest = []] = listPartitions(world)
  const [member] = largest
  switch (step.kind) {
    case 'start':
    case 'count':
      return member && quoteTotalVotes(member.number, member.members.length)
    case 'release':
      return quoteQuorate(step.node, false)
    case 'take':
      return quoteQuorate(step.node, step.side.length >= world.settings.quorum)
    case 'ask-bmc':
      return quoteUnclean(Math.min(...step.side), Math.min(...step.nodes))
    case 'fence-failed':
      return quoteUnclean(Math.min(...(world.nodes[step.node - 1]?.fence?.by ?? [])), step.node)
    case 'fenced': {
      const offline = world.nodes.filter(({ number, state }) => state === 'off' && !member?.unclean.includes(number))
      return member && quoteOffline(member.number, listNumbers(offline))
    }
    default:
      return undefined
  }
}

const requestSigns = { served: '=', split: '!', unserved: 'x', unknown: ' ' } as const

export const viewPlay = (play: Play, { isPlain }: Pick<Scene, 'isPlain'>, language: Language): FailureView => {
  const moment = getPresentMoment(play)
  const signs = play.moments.map(({ world }) => requestSigns[toPicture(world).users ?? 'unknown']).join('')
  return {
    picture: toPicture(moment.world, isPlain),
    sentence: describeMoment(moment, language, isPlain),
    evidence: isPlain ? undefined : findEvidence(moment),
    requests: { lanes: [{ label: language.messages.picture.requests, signs }], cursor: play.at + 0.5 }
  }
}
