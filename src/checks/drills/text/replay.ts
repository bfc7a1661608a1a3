// This module turns a recording into the steps of the screen that shows a failure.

import type { Language } from '../../../i18n/messages.ts'
import type { FailureView } from '../../../render/picture/failure.ts'
import { getCountedSpan, measureOutage } from '../../outages/outage.ts'
import { joinTracks, placeCursor } from '../../outages/requests.ts'
import type { FailureStep } from '../../outages/steps.ts'
import type { Timeline } from '../../outages/timeline.ts'

export interface ReplayStep extends Omit<FailureView, 'requests'> {
  readonly at: number
}

/** Lists the cluster's steps together with the learner's commands. Without steps, the recorded events stand in. */
export const listReplaySteps = (
  timeline: Timeline,
  steps: readonly FailureStep[],
  { locale, messages }: Language
): readonly ReplayStep[] => {
  const [from] = getCountedSpan(timeline)
  const { again } = timeline.marks
  const told = (steps.length > 0 ? steps : timeline.notices).map(({ at, text, ...step }) => ({
    ...step,
    at: Math.max(from, at),
    sentence: text[locale]
  }))
  const done = [
    ...timeline.commands.map(({ at, node, text }) => ({ at, sentence: messages.drill.replay.command({ node, text }) })),
    ...(again === undefined ? [] : [{ at: again, sentence: messages.drill.review.againBegins }])
  ]
  const findPicture = (at: number): FailureView['picture'] => steps.findLast((step) => step.at <= at)?.picture
  return [...told, ...done.flatMap((one) => (one.at < from ? [] : { ...one, picture: findPicture(one.at) }))].toSorted(
    (one, other) => one.at - other.at
  )
}

/** Shows a step, with the cursor at a time. */
export const viewReplay = (
  timeline: Timeline,
  step: ReplayStep | undefined,
  at: number,
  { messages }: Language
): FailureView => {
  const [from, to] = getCountedSpan(timeline)
  return {
    sentence: '',
    ...step,
    requests: {
      lanes: [{ label: messages.picture.requests, signs: joinTracks(timeline, timeline.tracks) }],
      cursor: placeCursor(timeline, at),
      note: messages.drill.soFar(measureOutage(timeline.tracks, from, Math.min(at, to)))
    }
  }
}
