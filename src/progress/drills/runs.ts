import type { Course } from '../../course/course.ts'
import type { JournalLine } from '../journal/journal.ts'

/** The journal has this much of one run of a drill. */
export interface Run {
  readonly run: string
  readonly drill: string
  /** The attempt counts the runs of this drill with the learner's own seed, from 0. Other seeds have no attempt. */
  readonly attempt: number | undefined
  /** The line is undefined while the drill runs, and after it was broken off. */
  readonly ended: Extract<JournalLine, { event: 'drill-ended' }> | undefined
}

/** Lists all runs, oldest first. */
export const listRuns = (journal: readonly JournalLine[]): readonly Run[] => {
  const ends = new Map(journal.flatMap((line) => (line.event === 'drill-ended' ? [[line.run, line] as const] : [])))
  const attempts = new Map<string, number>()
  return journal.flatMap((line): Run[] => {
    if (line.event !== 'drill-begun') return []
    const { run, drill, isPractice } = line
    const attempt = isPractice ? undefined : (attempts.get(drill) ?? 0)
    if (attempt !== undefined) attempts.set(drill, attempt + 1)
    return [{ run, drill, attempt, ended: ends.get(run) }]
  })
}

const ownRuns = (runs: readonly Run[], drill: string): readonly Run[] =>
  runs.filter((run) => run.drill === drill && run.attempt !== undefined)

/** Counts the runs with the learner's own seed, which gives the number of the next attempt. */
export const countAttempts = (runs: readonly Run[], drill: string): number => ownRuns(runs, drill).length

/** An exam has no practice run. */
const countPracticeRuns = ({ exam }: Pick<Course, 'exam'>): number => (exam ? 0 : 1)

/** Tells whether a run is the counted run, or leads up to it. A false alarm would give its points by luck. */
export const isFullRun = ({ ended }: Run): boolean => ended !== undefined && !ended.isFalseAlarm

/** Finds the run that counts for the grade: the second full run, or the first full run in an exam. */
export const findCountedRun = (course: Pick<Course, 'exam'>, runs: readonly Run[], drill: string): Run | undefined =>
  ownRuns(runs, drill).filter(isFullRun)[countPracticeRuns(course)]

/** Lists the runs that would have counted for the grade, but have no end. */
export const listBrokenOff = (course: Pick<Course, 'exam'>, runs: readonly Run[], drill: string): readonly Run[] =>
  ownRuns(runs, drill).filter(
    ({ ended }, index, own) => ended === undefined && countsNext(course, own.slice(0, index), drill)
  )

/** Tells whether the next full run with the learner's own seed is the run that counts. */
export const countsNext = (course: Pick<Course, 'exam'>, runs: readonly Run[], drill: string): boolean =>
  ownRuns(runs, drill).filter(isFullRun).length === countPracticeRuns(course)
