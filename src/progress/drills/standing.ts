import type { Course } from '../../course/course.ts'
import type { Drill } from '../../course/drills/drills.ts'
import { listGradedDrills } from '../../course/grading/parts.ts'
import type { Messages } from '../../i18n/messages.ts'
import { countsNext, findCountedRun, type Run } from './runs.ts'

/** The standing says how far a learner is with a drill. `drill list --json` prints it. */
export interface DrillStanding {
  readonly id: string
  readonly state: 'locked' | 'open' | 'running' | 'broken-off' | 'practised' | 'counted'
  /** These labs are not passed yet. Their checks decide whether the drill can begin. */
  readonly missingLabs: readonly string[]
  /** The score is from the run that counts, or else from the latest run that was ended. */
  readonly score?: number
  readonly runs: number
  /** The value is true if the next run counts for the grade. */
  readonly countsNext: boolean
}

interface CourseProgress {
  readonly course: Course
  readonly progress: ReadonlyMap<string, { readonly state: string }>
}

/** @param running the id of the drill that runs now */
export const summarizeDrill = (
  { id, needs }: Drill,
  { course, progress }: CourseProgress,
  runs: readonly Run[],
  running: string | undefined
): DrillStanding => {
  const own = runs.filter(({ drill }) => drill === id)
  const counted = findCountedRun(course, runs, id)
  const score = (counted ?? own.findLast(({ ended }) => ended !== undefined))?.ended?.score
  // An exam begins with the labs solved that are not its own.
  const isSolved = (lab: string): boolean => course.allLabs !== undefined && !course.labs.some(({ id }) => id === lab)
  const missingLabs = needs.filter((lab) => !isSolved(lab) && progress.get(lab)?.state !== 'passed')
  const state = (): DrillStanding['state'] => {
    if (running === id) return 'running'
    if (score !== undefined) return counted === undefined ? 'practised' : 'counted'
    if (own.length > 0) return 'broken-off'
    return missingLabs.length > 0 ? 'locked' : 'open'
  }
  return {
    id,
    state: state(),
    missingLabs,
    ...(score === undefined ? {} : { score }),
    runs: own.length,
    countsNext: listGradedDrills(course).includes(id) && countsNext(course, runs, id)
  }
}

export const describeStanding = (
  { state, missingLabs, score = 0 }: DrillStanding,
  { drill: { list } }: Messages
): string =>
  ({
    locked: list.locked(missingLabs.join(', ')),
    open: list.open,
    running: list.running,
    'broken-off': list.brokenOff,
    practised: list.practised(score),
    counted: list.counted(score)
  })[state]
