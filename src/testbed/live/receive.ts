// This module works a controller's new answer into what the live view knows of that controller.

import { isDeepStrictEqual } from 'node:util'
import type { NodeName } from '../../base/topology.ts'
import type { Sample } from '../../probes/live/sample.ts'
import { findLastSample, keepEarlierAnswers, type LiveNode, readFacts, type VotingSystem } from './live-state.ts'

export interface Arrival {
  readonly asked: number
  readonly now: number
  readonly isOverloaded: boolean
  readonly askedAt: ReadonlyMap<string, number>
}

export const receiveSample = (
  name: NodeName,
  before: LiveNode,
  sample: Sample,
  { asked, now, isOverloaded, askedAt }: Arrival
): LiveNode => {
  const last = findLastSample(before)
  const answering = before.kind === 'answering' ? before : undefined
  const steadySample = answering && last ? keepEarlierAnswers(last, sample) : sample
  const timeCount = (system: VotingSystem) => {
    const known = answering?.times?.counts?.[system]
    const { count } = readFacts(system, name, steadySample)
    const [was, is] = [last?.machine.services[system], sample.machine.services[system]]
    const isSameProcess = was?.kind === 'suspended' || isDeepStrictEqual(was, is)
    const hasStarted = before.kind !== 'unseen' && is.kind === 'running' && !isSameProcess
    const hasCompany = count !== undefined && (count.members > 1 || count.hasQuorum === true)
    return {
      since: known && isDeepStrictEqual(count, readFacts(system, name, last).count) ? known.since : asked,
      aloneSinceStart: hasCompany ? undefined : hasStarted ? now : known?.aloneSinceStart
    }
  }
  return {
    kind: 'answering',
    sample: isOverloaded && answering ? keepEarlierAnswers(answering.sample, sample) : sample,
    askedAt,
    steadySample,
    times: {
      asked,
      vipSince: sample.machine.holdsVip ? (answering?.times?.vipSince ?? now) : undefined,
      counts: { corosync: timeCount('corosync'), galera: timeCount('galera') }
    }
  }
}
