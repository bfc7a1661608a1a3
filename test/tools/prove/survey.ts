import { nameRehearsal, planRehearsals } from '../../../src/authoring/proofs/prove-drills.ts'
import type { RecordingTimes } from '../../../src/authoring/proofs/recording/format.ts'
import { listStatesToRecord } from '../../../src/authoring/proofs/recording/record-lab.ts'
import { replayRehearsal } from '../../../src/authoring/proofs/recording/replay-drill.ts'
import { replayLab } from '../../../src/authoring/proofs/recording/replay-lab.ts'
import type { State } from '../../../src/authoring/proofs/states.ts'
import { getMainRelease, getStateName } from '../../../src/authoring/proofs/states.ts'
import { listRecordedTargets } from '../../../src/authoring/proofs/targets.ts'
import { type Course, type CourseLab, listNeededLabs } from '../../../src/course/course.ts'
import { type Drill, listDrillLabs } from '../../../src/course/drills/drills.ts'
import type { ProofItem } from './schedule.ts'

type Untimed = Omit<ProofItem, 'at' | 'ms'> & {
  readonly times: RecordingTimes | undefined
  /** Items of one class take a similar time. */
  readonly timeClass: string
}

/** Selects the named labs and drills, with all that needs one of the labs. No names select everything. */
export const selectWithDependants = (
  course: Course,
  drills: readonly Drill[],
  names: readonly string[]
): { readonly labs: readonly CourseLab[]; readonly drills: readonly Drill[] } => {
  const isNamed = ({ id }: { readonly id: string }): boolean => names.length === 0 || names.includes(id)
  const concerned = drills.filter((drill) => [drill, ...listDrillLabs(course, drill)].some(isNamed))
  // The recordings of a drill are carried by the solved states of its labs.
  const ofDrills = drills.filter(isNamed).flatMap((drill) => listDrillLabs(course, drill))
  const labs = course.labs.filter(
    (lab) => [lab, ...listNeededLabs(course, lab)].some(isNamed) || ofDrills.includes(lab)
  )
  return { labs, drills: concerned }
}

const labItems = async (course: Course, labs: readonly CourseLab[]): Promise<readonly Untimed[]> => {
  const items: Untimed[] = []
  for (const target of await listRecordedTargets(
    course,
    labs.map((lab) => ({ lab, named: [] }))
  )) {
    const { lab, release } = target
    const found = await replayLab(course, lab, { ...target, locale: 'en' })
    const due = listStatesToRecord(found, []).flat()
    const add = (states: readonly State[], status: Untimed['status'], times?: RecordingTimes): void => {
      const runsSolution = states.some(
        (state) => state === 'solved' || state === 'lesson' || state.startsWith('route.')
      )
      const startsSolved = !runsSolution && !states.some((state) => state.startsWith('start'))
      items.push({
        kind: 'lab',
        id: lab.id,
        release,
        names: states.map((state) => `${lab.id}/${getStateName(state)}`),
        below: [...listNeededLabs(course, lab), ...(startsSolved ? [lab] : [])].map(({ id }) => id),
        status,
        isDue: states.some((state) => due.includes(state)),
        times,
        timeClass: `${lab.id} ${runsSolution}`
      })
    }
    for (const { states, status, times } of found.all) add(states, status, times)
    for (const { state, kind } of found.unrecorded) if (kind !== 'stale') add([state], 'missing')
  }
  return items
}

const drillItems = async (course: Course, drills: readonly Drill[]): Promise<readonly Untimed[]> => {
  const items: Untimed[] = []
  for (const rehearsal of drills.flatMap((drill) => planRehearsals(drill, 1, ''))) {
    const { recorded } = await replayRehearsal(course, rehearsal)
    items.push({
      kind: 'drill',
      id: rehearsal.drill.id,
      release: getMainRelease(course),
      names: [nameRehearsal(rehearsal)],
      below: listDrillLabs(course, rehearsal.drill).map(({ id }) => id),
      status: recorded?.status ?? 'missing',
      isDue: !recorded?.holds || recorded.status === 'stale',
      times: recorded?.times,
      timeClass: rehearsal.drill.id
    })
  }
  return items
}

/** This duration is assumed for a lab or drill of which nothing is known. */
const defaultMs = 5 * 60_000
/** A longer gap between two recordings was a pause. */
const longestGapMs = 30 * 60_000

/** Recordings of earlier releases have no duration, so the time since the set's previous recording is used. */
const durationOf = ({ times }: Untimed, all: readonly Untimed[]): number | undefined => {
  if (times === undefined || times.tookMs !== undefined) return times?.tookMs
  const before = all.flatMap((other) =>
    other.times?.seed === times.seed && other.times.at < times.at ? Date.parse(other.times.at) : []
  )
  const gap = Date.parse(times.at) - Math.max(...before)
  return gap <= longestGapMs ? gap : undefined
}

/** Replays the recordings of some labs and drills, and tells the status and the duration of each. */
export const surveyRecordings = async (
  course: Course,
  { labs, drills }: ReturnType<typeof selectWithDependants>
): Promise<readonly ProofItem[]> => {
  const all = [...(await labItems(course, labs)), ...(await drillItems(course, drills))]
  const timed = all.map((item) => ({ ...item, ms: durationOf(item, all) }))
  return timed.map(({ times, timeClass, ms, ...item }) => {
    const similar = timed
      .flatMap((other) => (other.timeClass === timeClass ? (other.ms ?? []) : []))
      .sort((a, b) => a - b)
    return { ...item, at: times?.at ?? '', ms: ms ?? similar[Math.floor(similar.length / 2)] ?? defaultMs }
  })
}
