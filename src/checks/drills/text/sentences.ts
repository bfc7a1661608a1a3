import { stripControl } from '../../../base/text/control.ts'
import { nodeNames } from '../../../base/topology.ts'
import type { Drill } from '../../../course/drills/drills.ts'
import { otherCause } from '../../../course/drills/schema.ts'
import type { Language, Messages } from '../../../i18n/messages.ts'
import type { DrillAnswer } from '../../outages/log.ts'
import { findFirstNotice, getCountedSpan, measureOutage } from '../../outages/outage.ts'
import type { Timeline, Track } from '../../outages/timeline.ts'
import type { ClientRecording } from '../recording.ts'

/** An operation counts as failing while it has had an outage within this many milliseconds. */
const recently = 3000

export const listFailingTracks = ({ tracks }: Timeline): readonly Track[] =>
  tracks.filter((track) => measureOutage([track], track.until - recently, track.until) > 0)

const pausesOf = ({ pauses }: Timeline, { drill }: Messages): readonly string[] =>
  pauses.length === 0 ? [] : [drill.paused(pauses.reduce((sum, { ms }) => sum + ms, 0))]

/** Words the numbers of a running drill, which a screen reader gets in place of the timeline. */
export const describeLiveDrill = (timeline: Timeline, messages: Messages): string => {
  const { drill: words } = messages
  const failing = listFailingTracks(timeline).map(({ name }) => words.operations[name])
  return messages.cli.sentences([
    words.soFar(measureOutage(timeline.tracks, ...getCountedSpan(timeline))),
    failing.length === 0 ? words.served : words.failing(failing.join('; '))
  ])
}

/** @param isUnnoticed whether no system can notice this fault, so that all reports are about something else */
export const describeRecording = (
  { timeline, rows, messages: sent }: ClientRecording,
  messages: Messages,
  isUnnoticed = false
): string => {
  const { drill: words } = messages
  const [from, to] = getCountedSpan(timeline)
  const outage = measureOutage(timeline.tracks, from, to)
  const notice = isUnnoticed ? undefined : findFirstNotice(timeline)
  const noticed =
    notice === undefined
      ? words.unnoticed
      : words.noticedFirst({ source: words.sources[notice.source], ms: notice.at - from })
  return messages.cli.sentences([
    words.outage(outage),
    ...(rows.acknowledged === 0 ? [] : [words.rows(rows)]),
    ...(sent.acknowledged === 0 ? [] : [words.messages(sent)]),
    ...(outage === 0 ? [] : [noticed]),
    ...pausesOf(timeline, messages)
  ])
}

/** Lists the notices, the commands and the drill's test of the repair, from the fault on, each as one line. */
export const listEventLines = (
  timeline: Timeline,
  { locale, messages }: Language
): readonly { readonly at: number; readonly line: string }[] => {
  const [from] = getCountedSpan(timeline)
  const { again } = timeline.marks
  return [
    ...(again === undefined ? [] : [{ at: again, text: messages.drill.review.againBegins }]),
    ...timeline.notices.map(({ at, text }) => ({ at, text: text[locale] })),
    ...timeline.commands.map(({ at, node, text }) => ({ at, text: `${node}# ${text}` }))
  ]
    .filter(({ at }) => at >= from)
    .sort((one, other) => one.at - other.at)
    .map(({ at, text }) => ({
      at,
      line: `${String(Math.floor((at - from) / 1000)).padStart(4)}  ${stripControl(text).replace(/\s/g, ' ')}`
    }))
}

export const questionNames = ['isWrong', 'system', 'nodes', 'cause', 'evidence'] as const
export type QuestionName = (typeof questionNames)[number]

/** Lists the questions that belong to an answer. If all is well, there is no place and no cause. */
export const listQuestionNames = ({ isWrong }: DrillAnswer): readonly QuestionName[] =>
  isWrong === false ? ['isWrong', 'evidence'] : questionNames

/** Words the answer to one question, if the question has an answer. */
export const describeDrillAnswer = (
  { common }: Drill,
  answer: DrillAnswer,
  question: QuestionName,
  { locale, messages }: Language
): string | undefined => {
  const words = messages.drill.answer
  const system = common.systems.find(({ id }) => id === answer.system)
  switch (question) {
    case 'isWrong':
      return answer.isWrong === undefined ? undefined : answer.isWrong ? words.yes : words.no
    case 'system':
      return system?.title[locale]
    case 'nodes':
      return answer.nodes?.length === nodeNames.length ? words.allNodes : answer.nodes?.join(', ')
    case 'cause':
      return answer.cause === otherCause
        ? words.other
        : system?.causes.find(({ id }) => id === answer.cause)?.text[locale]
    case 'evidence':
      return answer.evidence && stripControl(answer.evidence)
  }
}
