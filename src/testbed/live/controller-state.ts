// This module reads what one controller does, before its answers are compared with those of the other controllers.

import { type NodeName, nodeNames } from '../../base/topology.ts'
import type { MachineWord, ServiceState } from '../../i18n/subjects/picture.ts'
import { getMainAnswer, type Sample } from '../../probes/live/sample.ts'
import { getLiveSystem } from '../../probes/live/systems.ts'
import type { PictureService } from '../../render/picture/state.ts'
import { findLastSample, type LiveNode, type LiveState, readFacts, type VotingSystem } from './live-state.ts'
import type { Witnessed } from './sides.ts'

export interface Controller {
  readonly name: NodeName
  readonly node: LiveNode
  /** The sample is undefined while the controller does not answer. */
  readonly sample: Sample | undefined
  readonly lastSample: Sample | undefined
  /** The caller has frozen this machine. The live view needs seconds to be sure of that. */
  readonly isFrozen: boolean
}

export const listControllers = ({ nodes }: LiveState, frozen: readonly NodeName[] = []): readonly Controller[] =>
  nodeNames.map((name) => {
    const [node, isFrozen] = [nodes[name], frozen.includes(name)]
    const lastSample = findLastSample(node)
    // A controller that is frozen for a snapshot goes on as before, so its last answer still counts.
    const isAnswering = !isFrozen && (node.kind !== 'silent' || node.isSaving)
    return { name, node, sample: isAnswering ? lastSample : undefined, lastSample, isFrozen }
  })

/** After `corosync-quorumtool -e 1`, only Pacemaker still knows the other members. */
export const isSetUp = (system: VotingSystem, { name, lastSample }: Controller): boolean =>
  readFacts(system, name, lastSample).isSetUp === true ||
  (system === 'corosync' && readFacts('pacemaker', name, lastSample).isSetUp === true)

/** A daemon that stays alone for this many milliseconds after its start cannot hear the other members. */
const joiningTime = 60_000

const readSilence = ({ node, isFrozen }: Controller, isFenced: boolean): MachineWord => {
  const machine = node.kind === 'silent' ? node.machine : undefined
  if (machine === 'stopped' || machine === 'absent' || isFenced) return 'off'
  return machine === 'frozen' || isFrozen ? 'hung' : 'silent'
}

export const readMachineState = (
  controller: Controller,
  { system, now, isFenced }: { readonly system: VotingSystem; readonly now: number; readonly isFenced: boolean }
): Witnessed => {
  const { name, node, sample } = controller
  const number = nodeNames.indexOf(name) + 1
  const times = node.kind === 'answering' ? node.times : undefined
  const at = node.kind === 'silent' ? node.since : (times?.asked ?? now)
  const withoutCount = (state: MachineWord): Witnessed => ({ number, state, count: undefined, at })
  if (sample === undefined) return withoutCount(readSilence(controller, isFenced))
  const noMember = withoutCount(sample.machine.isWitness ? 'witness' : 'outside')
  if (sample.machine.services[system].kind !== 'running') return noMember
  const { since = 0, aloneSinceStart } = times?.counts?.[system] ?? {}
  if (aloneSinceStart !== undefined && now - aloneSinceStart < joiningTime) return withoutCount('joining')
  if (typeof getMainAnswer(system, sample.answers) !== 'object') return withoutCount('running')
  const { count } = readFacts(system, name, sample)
  return count && isSetUp(system, controller) ? { number, state: 'running', count, at: since } : noMember
}

/** @returns undefined for a service that is not installed, or that a witness does not need */
export const readServiceState = (
  service: PictureService,
  { name, sample, lastSample }: Controller
): ServiceState | undefined => {
  const kind = lastSample?.machine.services[service].kind ?? 'absent'
  if (kind === 'absent' || (kind === 'stopped' && lastSample?.machine.isWitness)) return undefined
  if (sample === undefined) return 'unknown'
  if (kind !== 'running') return kind === 'stopped' ? 'down' : 'hangs'
  const isUnanswered = getLiveSystem(service).picture && typeof getMainAnswer(service, sample.answers) !== 'object'
  return isUnanswered ? 'unknown' : (readFacts(service, name, sample).state ?? 'runs')
}
