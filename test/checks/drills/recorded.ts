import { readFileSync } from 'node:fs'
import { type DrillRecording, drillRecordingSchema } from '../../../src/checks/drills/recording.ts'
import { scoreRun } from '../../../src/checks/drills/score.ts'
import type { LogEntry } from '../../../src/checks/outages/log.ts'
import { Tally } from '../../../src/checks/outages/tally.ts'
import { requireDrillItem } from '../../../src/course/drills/drills.ts'
import { loadDrills } from '../../../src/course/drills/read.ts'
import { loadSharedCourse } from '../../support/shared-course.ts'

export const course = await loadSharedCourse('labs')
export const { all: drills } = await loadDrills(course)

/** A recording of a rehearsal on real controllers: `CAUSE.REPAIR`. */
export const recorded = (name: string, change: Partial<DrillRecording> = {}): DrillRecording => ({
  ...drillRecordingSchema.parse(JSON.parse(readFileSync(`test/fixtures/drills/${name}.json`, 'utf8'))),
  ...change
})

export const drillNamed = (id: string) => requireDrillItem('drill', drills, id)

export const judged = (recording: DrillRecording) => {
  const drill = drillNamed(recording.drill)
  return scoreRun(recording, drill, requireDrillItem('cause', drill.causes, recording.cause))
}

type Result = Extract<LogEntry, { entry: 'operation' }>['result']

/** Quick requests to the API, ten a second. */
export const requests = (fromSecond: number, toSecond: number, resultOf: (index: number) => Result): LogEntry[] =>
  Array.from({ length: (toSecond - fromSecond) * 10 }, (_, index) => ({
    entry: 'operation',
    at: fromSecond * 1000 + index * 100,
    name: 'api',
    ms: 5,
    period: 100,
    result: resultOf(index)
  }))

export const tallyOf = (...entries: readonly LogEntry[]): Tally => {
  const tally = new Tally(0, ['api'])
  for (const entry of entries) tally.add(entry)
  return tally
}
