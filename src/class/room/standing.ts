// Where a learner stands, from the journal.

import type { ChallengeKind } from '../../course/challenge/kinds.ts'
import type { Course, CourseLab } from '../../course/course.ts'
import { courseInExam, findExam, gradedLabs } from '../../course/grading/exam.ts'
import { buildTimeline } from '../../lab/snapshots/timeline.ts'
import { currentView, runningAttempt } from '../../lab/store/attempts.ts'
import { runningChallenge } from '../../lab/store/challenges.ts'
import type { JournalLine } from '../../lab/store/journal.ts'
import { findPresentProgress } from '../../score/credit.ts'
import { computeProgress } from '../../score/progress.ts'
import { hundredths } from '../../score/reductions.ts'

/** As the learner's desk counts them. In an exam, only checks have points: nobody judges answers before the grade. */
interface Points {
  readonly reached: number
  readonly possible: number
}

export interface Standing {
  /** The lab that was opened last, else the one that was checked last, else the first one of a running exam. */
  readonly lab?: string | undefined
  readonly isPassed: boolean
  /** The task of its first check that does not pass. */
  readonly task?: string | undefined
  /** The check that turned green last. */
  readonly green?: { readonly check: string; readonly at: string } | undefined
  /** The check that has been red for the longest time without a break. */
  readonly red?: { readonly check: string; readonly since: string } | undefined
  /** Hints taken in this lab; in a challenge, all help. */
  readonly hints: number
  readonly challenge?: ChallengeKind
  /** Of this lab, and of all labs that count for the grade. */
  readonly points?: Points
  readonly total?: Points
  /** The tasks that earn nothing, because the reference solution did them. */
  readonly solved?: readonly { readonly lab: string; readonly tasks: readonly string[] }[]
  /** When the last results of this lab's checks were written. */
  readonly checkedAt?: string | undefined
}

type Journal = readonly JournalLine[]

const findLab = ({ labs }: Course, journal: Journal, event: 'opened' | 'checked'): CourseLab | undefined => {
  const named = (line: JournalLine) => labs.find(({ id }) => line.event === event && line.lab === id)
  const last = journal.findLast(named)
  return last && named(last)
}

/** Only names of the course get into it, whatever a journal says. @param due the learner's own deadlines, by lab */
export const summarizeLearner = (whole: Course, lines: Journal, due: Record<string, string> = {}): Standing => {
  const exam = findExam(whole, runningAttempt(lines)?.exam)
  const [course, journal] = [exam ? courseInExam(whole, exam) : whole, currentView(lines)]
  const lab = findLab(course, journal, 'opened') ?? findLab(course, journal, 'checked') ?? (exam && course.labs[0])
  const all = computeProgress(course.labs, journal)
  const progress = lab && all.get(lab.id)
  if (lab === undefined || progress === undefined) return { isPassed: false, hints: 0 }
  const created = lines.findLast((line) => line.event === 'lab-created')
  const timeline = buildTimeline({ snapshots: [], ...(created && { id: created.id }) }, journal)
  const learner = { course, journal, timeline, briefing: { due, extraMinutes: 0, excused: [] } }
  const results = course.labs.map((one) => ({
    lab: one,
    ...findPresentProgress(learner, one, all.get(one.id) ?? { answers: {} })
  }))
  const pointsIn = (labs: readonly CourseLab[]): Points => {
    const counted = results.filter((result) => labs.includes(result.lab))
    const possibleOf = (one: CourseLab): number =>
      exam ? one.checks.reduce((sum, { points }) => sum + points, 0) : one.points
    return {
      reached: hundredths(counted.reduce((sum, { pointsNow }) => sum + pointsNow, 0)),
      possible: hundredths(counted.reduce((sum, result) => sum + possibleOf(result.lab), 0))
    }
  }
  const solved = results.flatMap(({ lab: { id: name, tasks: ofLab }, solved: done }) => {
    const tasks = ofLab.map((task) => task.id).filter((task) => done.includes(task))
    return tasks.length === 0 ? [] : { lab: name, tasks }
  })
  /** The last outcome of each check and the time since when it has had it, in the order of these times. */
  const states = new Map<string, { readonly outcome: string; readonly at: string }>()
  for (const line of journal) {
    if (line.event !== 'checked' || line.lab !== lab.id) continue
    for (const { id } of lab.checks) {
      const outcome = line.checks[id]
      // A controller that did not answer says nothing about the check.
      if (outcome === undefined || outcome === 'error' || outcome === states.get(id)?.outcome) continue
      states.delete(id)
      states.set(id, { outcome, at: line.at })
    }
  }
  const green = [...states].findLast(([, { outcome }]) => outcome === 'pass')
  const red = [...states].find(([, { outcome }]) => outcome === 'fail')
  const run = runningChallenge(journal)
  const isPassed = run ? run.passedAt !== undefined : progress.state === 'passed'
  const isOpen = (task: string): boolean =>
    lab.checks.some(({ id, task: own }) => own === task && states.has(id) && states.get(id)?.outcome !== 'pass')
  return {
    lab: lab.id,
    isPassed,
    task: lab.tasks.find(({ id }) => isOpen(id))?.id,
    green: green && { check: green[0], at: green[1].at },
    red: red && { check: red[0], since: red[1].at },
    ...(run ? { challenge: run.kind } : { total: pointsIn(gradedLabs(course)) }),
    points: pointsIn([lab]),
    solved,
    checkedAt: journal.findLast((line) => line.event === 'checked' && line.lab === lab.id)?.at,
    hints: run?.help ?? lab.tasks.reduce((sum, { id }) => sum + (progress.hints[id] ?? 0), 0)
  }
}
