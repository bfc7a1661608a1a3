// This module turns a moment of the model into the picture of a cluster, and into the sentence below the picture.

import type { Language } from '../../i18n/messages.ts'
import type { Picture } from '../../render/picture/state.ts'
import { listPartitions, listReactions, listSides, type Moment, type World } from './rules.ts'

export const toPicture = (world: World): Picture => {
  const answering = world.nodes.filter(({ holdsVip, state }) => holdsVip && state === 'running').length
  return {
    sides: listSides(world).map((nodes) => {
      const votes = nodes.find(({ state }) => state === 'running')?.members.length ?? 0
      const shown = nodes.map((node) => ({ ...node, isBeingFenced: node.fence !== undefined }))
      return { nodes: shown, votes, hasQuorum: votes >= world.settings.quorum }
    }),
    users: answering === 0 ? 'unserved' : answering === 1 ? 'served' : 'split'
  }
}

/** Describes the last step and its reason. After the final step, the text also explains who has the VIP. */
export const describeMoment = ({ step, world }: Moment, { messages }: Language): string => {
  const { steps: words, stays } = messages.quorumModel
  const { nodes: total, quorum, policy, fencing } = world.settings
  const nameAll = (numbers: readonly number[]): string =>
    messages.picture.joinNames(numbers.map((number) => `controller${number}`))
  const node = 'node' in step ? nameAll([step.node]) : ''
  const side = 'side' in step ? step.side : []
  const facts = { node, side: nameAll(side), votes: side.length, total, quorum, policy, fencing }
  const happened = words[step.kind]({ ...facts, hasQuorum: side.length >= quorum })
  if (listReactions(world).length > 0) return happened
  const minority = listPartitions(world).filter(({ length }) => length < quorum)
  const reasons = world.nodes.flatMap((holder) => {
    const named = { node: nameAll([holder.number]), policy }
    if (!holder.holdsVip) return []
    if (holder.state === 'hung') return stays.hung(named)
    return minority.some((nodes) => nodes.includes(holder)) ? stays.withoutQuorum(named) : []
  })
  const isStuck = minority.length === listPartitions(world).length && !world.nodes.some(({ holdsVip }) => holdsVip)
  return messages.cli.sentences([happened, ...reasons, ...(isStuck ? [stays.nobody] : [])])
}
