// This module shows what a fault has cost the users, beside the previous measurement of the same fault.

import type { Measurement } from '../../checks/drills/recording.ts'
import { findFirstNotice, getCountedSpan, measureOutage } from '../../checks/outages/outage.ts'
import { operationNames } from '../../course/drills/schema.ts'
import type { Language } from '../../i18n/messages.ts'
import { measureUsersOutage } from '../../testbed/faults/report.ts'
import { formatTable } from './table.ts'

export interface MeasurementSummary extends Pick<Measurement, 'run' | 'startedAt' | 'rows' | 'messages'> {
  /** A cluster that answers no request has no outage. */
  readonly outageMs: number | undefined
  readonly operations: Readonly<Record<string, number>>
  readonly noticedBy: string | undefined
}

export const summarizeMeasurement = ({
  run,
  startedAt,
  timeline,
  rows,
  messages
}: Measurement): MeasurementSummary => ({
  run,
  startedAt,
  outageMs: timeline.tracks.length === 0 ? undefined : measureUsersOutage(timeline),
  operations: Object.fromEntries(
    timeline.tracks.map((track) => [track.name, measureOutage([track], ...getCountedSpan(timeline))])
  ),
  rows,
  messages,
  noticedBy: findFirstNotice(timeline)?.source
})

/** @param measurements the new measurement comes first */
export const formatComparison = (
  { messages: { drill, faults }, locale }: Language,
  measurements: readonly Measurement[]
): readonly string[] => {
  const words = faults.comparison
  const all = measurements.map(summarizeMeasurement)
  const time = new Intl.DateTimeFormat(locale, { dateStyle: 'short', timeStyle: 'short' })
  const heads = all.map(({ startedAt }, index) =>
    index === 0 ? words.now : words.before(time.format(new Date(startedAt)))
  )
  const outages = operationNames.map((name) => [
    words.outage(drill.operations[name]),
    ...all.map(({ operations: { [name]: ms } }) => (ms === undefined ? '-' : drill.time(ms)))
  ])
  const losses = (['rows', 'messages'] as const).map((of) => [
    words.lost[of],
    ...all.map(({ [of]: { lost, acknowledged } }) => (acknowledged === 0 ? '-' : `${lost ?? '?'} / ${acknowledged}`))
  ])
  const hasFigure = ([, ...cells]: readonly string[]): boolean => cells.some((cell) => cell !== '-')
  return formatTable([['', ...heads], ...[...outages, ...losses].filter(hasFigure)])
}
