// This module turns the record of a learner's faults into the views of the screen.

import type { Measurement } from '../../checks/drills/recording.ts'
import { findKnownEnd, getCountedSpan, measureOutage } from '../../checks/outages/outage.ts'
import { joinTracks, placeCursor } from '../../checks/outages/requests.ts'
import type { FailureStep } from '../../checks/outages/steps.ts'
import type { Timeline, Track } from '../../checks/outages/timeline.ts'
import type { Language } from '../../i18n/messages.ts'
import type { FailureView, Requests } from '../../render/picture/failure.ts'
import { isAtBroker } from '../client/served.ts'
import type { ClusterState } from '../live/cluster-state.ts'

export interface FaultReport {
  /** The first step is the first fault. */
  readonly steps: readonly FailureStep[]
  /** The present may be newer than the last step, because a change with nothing to say makes no step. */
  readonly present: FailureStep
  readonly state: ClusterState
  readonly timeline: Timeline
  /** The first fault was measured like this the last time that it was the only fault. */
  readonly before?: Measurement | undefined
  /** The next two values are known after the faults were taken away. */
  readonly hasRecovered?: boolean
  readonly measurement?: Measurement | undefined
}

const listVipTracks = ({ tracks }: Timeline): readonly Track[] => tracks.filter((track) => !isAtBroker(track))

/** Returns the outage at the VIP. Without a VIP, the outage is that of the messages. */
export const measureUsersOutage = (timeline: Timeline, [from, to] = getCountedSpan(timeline)): number => {
  const atVip = listVipTracks(timeline)
  return measureOutage(atVip.length > 0 ? atVip : timeline.tracks, from, to)
}

/** Measures the outage of the last fault before a time, which lasts until the next fault. */
export const measureFaultOutage = ({ steps, present, timeline }: FaultReport, at: number): number => {
  const faultTimes = steps.flatMap((step) => (step.action === 'fault' ? step.at : []))
  const [from = 0, next] = faultTimes.slice(
    Math.max(
      0,
      faultTimes.findLastIndex((time) => time <= at)
    )
  )
  // A request that is still open is no part of the timeline yet, but its user has been waiting.
  const isWaiting = next === undefined && present.picture.users === 'unserved'
  const knownEnd = Math.max(from, findKnownEnd({ ...timeline, tracks: [...listVipTracks(timeline)] }))
  if (isWaiting) return measureUsersOutage(timeline, [from, knownEnd]) + Math.max(0, present.at - knownEnd)
  return measureUsersOutage(timeline, [from, next === undefined ? present.at : next - (next % 1000)])
}

const describeOutage = (report: FaultReport, at: number, { messages: { faults } }: Language): string => {
  const { timeline, steps, before } = report
  const [first] = listVipTracks(timeline)
  const isOnlyFault = steps.filter(({ action }) => action === 'fault').length === 1
  return faults.outage({
    ms: measureFaultOutage(report, at),
    of: first === undefined ? 'messages' : first.name === 'connect' ? 'address' : 'users',
    before: before && isOnlyFault ? measureUsersOutage(before.timeline) : undefined
  })
}

export const viewRequests = (report: FaultReport, at: number, language: Language): Requests | undefined => {
  const { timeline, present } = report
  const { picture: words } = language.messages
  const atVip = listVipTracks(timeline)
  const waited = present.picture.users === 'unserved' ? Math.ceil(placeCursor(timeline, present.at)) : 0
  const ofBrokers = joinTracks(timeline, timeline.tracks.filter(isAtBroker))
  const lanes = [
    ...(atVip.length > 0 ? [{ label: words.requests, signs: joinTracks(timeline, atVip).padEnd(waited, 'x') }] : []),
    // The brokers have a lane only if they have suffered, because a row is dear in a small window.
    ...(/[~!x]/.test(ofBrokers) || (atVip.length === 0 && ofBrokers)
      ? [{ label: words.messages, signs: ofBrokers }]
      : [])
  ]
  return lanes.length === 0
    ? undefined
    : { lanes, cursor: placeCursor(timeline, at), note: describeOutage(report, at, language) }
}

export const viewStep = (report: FaultReport, step: FailureStep, language: Language): FailureView => ({
  ...step,
  sentence: step.text[language.locale],
  requests: viewRequests(report, step.at, language)
})

export const getTimeSinceFault = ({ timeline }: FaultReport, { at }: FailureStep): number =>
  Math.max(0, at - (timeline.marks.fault ?? 0))

/** Says whether the cluster has recovered, and how many writes it has lost. */
export const describeResult = (
  { hasRecovered, measurement }: FaultReport,
  place: 'inCli' | 'inUi',
  { messages: { faults, drill, cli } }: Language
): string =>
  cli.sentences([
    ...(hasRecovered === undefined ? [] : [hasRecovered ? faults.recovered : faults.notRecovered[place]]),
    ...(measurement?.rows.acknowledged ? [drill.rows(measurement.rows)] : []),
    ...(measurement?.messages.acknowledged && measurement.messages.lost !== 0
      ? [drill.messages(measurement.messages)]
      : [])
  ])
