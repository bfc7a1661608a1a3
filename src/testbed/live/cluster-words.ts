// This module says in plain sentences what happens in a real cluster, and why.

import type { NodeName } from '../../base/topology.ts'
import type { Language } from '../../i18n/messages.ts'
import { listNodes, type PictureSide } from '../../render/picture/state.ts'
import { type ClusterState, getNodeName, listHolders } from './cluster-state.ts'
import { nameSystem } from './event-words.ts'

type Describe = (state: ClusterState, language: Language) => readonly string[]

const listMembers = ({ nodes }: Pick<PictureSide, 'nodes'>): readonly NodeName[] =>
  nodes.filter(({ state }) => state === 'running').map(getNodeName)

const isWhole = ({ picture }: ClusterState): boolean =>
  picture.sides.length === 1 && listNodes(picture).every(({ state }) => state === 'running')

const describeVotes: Describe = (state, language) => {
  const words = language.messages.faults.states
  const nodes = listNodes(state.picture)
  const sides = state.picture.sides
    .filter((side) => listMembers(side).length > 0)
    .toSorted((a, b) => listMembers(b).length - listMembers(a).length)
  const system = nameSystem(state.votingSystem, language)
  const awaited = nodes.filter(({ isBeingFenced }) => isBeingFenced).map(getNodeName)
  // A controller that is `outside` may give its vote as an arbitrator.
  const hasLostMember = nodes.some((node) => node.state !== 'running' && node.state !== 'outside')
  if (sides.length === 0) return [words.noMembers]
  return sides.map((side) => {
    const members = listMembers(side)
    const facts = { ...side, system, side: language.messages.picture.joinNames(members), isOne: members.length === 1 }
    if (isWhole(state) && side.hasQuorum) return words.whole(system)
    if (side.votes > members.length && sides.length > 1) return words.disagreement
    if (side.votes > members.length && hasLostMember) return words.unnoticed(facts)
    return side.hasQuorum && awaited.length > 0
      ? words.waits({ ...facts, node: language.messages.picture.joinNames(awaited) })
      : words.votes(facts)
  })
}

const describeLostMembers: Describe = ({ picture, fenced }, { messages: { faults } }) =>
  listNodes(picture).flatMap((node) => {
    if (node.state === 'running') return []
    const isFenced = node.state === 'off' && fenced.includes(getNodeName(node))
    return (isFenced ? faults.states.fenced : faults.states.machines[node.state])(getNodeName(node))
  })

const describeVip: Describe = (state, { messages: { faults } }) => {
  const [holder, second] = listHolders(state)
  const isFencing = listNodes(state.picture).some(({ isBeingFenced }) => isBeingFenced)
  const reason = isFencing ? 'fencing' : state.picture.sides.some(({ hasQuorum }) => hasQuorum) ? 'unknown' : 'quorum'
  if (holder === undefined) return state.hasVip ? [faults.states.noHolder[reason]] : []
  const mayHold = state.picture.sides.some((side) => side.hasQuorum && listMembers(side).includes(holder))
  return second ? [] : [(mayHold ? faults.states.holds : faults.states.stillHolds)(holder)]
}

/** A controller that is no member has a statement already, which the list of its services would only hide. */
const describeServices: Describe = (state, language) => {
  const members = listMembers({ nodes: listNodes(state.picture) })
  return members.flatMap((node) =>
    [true, false].flatMap((isHung) => {
      const troubles = state.troubles.filter((trouble) => trouble.node === node && trouble.isHung === isHung)
      const services = language.messages.picture.joinNames(troubles.map(({ system }) => nameSystem(system, language)))
      return troubles.length === 0
        ? []
        : language.messages.faults.states.trouble({ node, services, isHung, isOne: troubles.length === 1 })
    })
  )
}

const describeDatabases: Describe = ({ picture, writers }, { messages: { faults } }) => {
  const words = faults.states
  const nodes = listNodes(picture)
  return [
    nodes.flatMap((node) =>
      writers.includes(getNodeName(node))
        ? words.writer({ node: getNodeName(node), serves: node.database === 'writes' })
        : []
    ),
    nodes.flatMap((node) =>
      node.database === 'waits' && node.state === 'running' ? words.databaseWaits(getNodeName(node)) : []
    ),
    nodes.every(({ database }) => database === 'ready' || database === 'writes') ? words.databasesReady : []
  ].flat()
}

/** Lists all statements that are true in a state, the most urgent statement first. */
const listStatements: Describe = (state, language) => {
  const { faults, picture } = language.messages
  const { users } = state.picture
  const holders = listHolders(state)
  const isWaiting = listNodes(state.picture).some(({ isBeingFenced }) => isBeingFenced)
  const order = isWhole(state)
    ? [describeServices, describeVotes, describeVip]
    : [
        ...(isWaiting ? [describeVotes, describeLostMembers] : [describeLostMembers, describeVotes]),
        describeVip,
        describeServices
      ]
  const statements = [
    holders.length > 1 ? faults.states.twoHolders({ nodes: picture.joinNames(holders), isWhole: isWhole(state) }) : [],
    state.unfenceable.map(faults.states.unfenceable),
    [...order, describeDatabases].flatMap((describe) => describe(state, language)),
    isWhole(state) && state.troubles.length === 0 ? faults.states.servicesRun : [],
    users ? picture.users[users] : []
  ]
  return [...new Set(statements.flat())]
}

/** More statements would not be read while the cluster changes. */
const maxStatements = 2

/** Says what is most urgent in a state. */
export const describeState = (state: ClusterState, language: Language): string =>
  language.messages.cli.sentences(listStatements(state, language).slice(0, maxStatements))

/** Says what is new in a state. The text is empty if a statement has only ceased to be true. */
export const describeChange = (before: ClusterState, after: ClusterState, language: Language): string => {
  const known = listStatements(before, language)
  return language.messages.cli.sentences(listStatements(after, language).filter((one) => !known.includes(one)))
}
