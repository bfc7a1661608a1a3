import { expect, it } from 'vitest'
import { reportLabs } from '../../../src/checks/judge/report.ts'
import { isExperiment, listFactChecks } from '../../../src/course/course.ts'
import type { JournalLine } from '../../../src/progress/journal/journal.ts'
import { computeProgress } from '../../../src/progress/score/progress.ts'
import { buildTimeline } from '../../../src/progress/snapshots/timeline.ts'
import { findStanding } from '../../../src/progress/study/standing.ts'
import { requireCourseLab } from '../../../src/progress/study/study.ts'
import { inExam, withKeys } from '../../course/with-grading.ts'
import { gradeLabs } from '../../grading/lab.ts'
import { loadSharedCourse } from '../../support/shared-course.ts'

const course = await loadSharedCourse('labs')
const lab = requireCourseLab(course, 'memcached')
const ofFacts = lab.checks.reduce((sum, check) => sum + (isExperiment(check) ? 0 : check.points), 0)
const passes = listFactChecks(lab).map(
  ({ id, task, points }) =>
    ({ id: `${lab.id}.${id}`, task, title: '', outcome: 'pass', points, possible: points, durationMs: 0 }) as const
)
const result = { id: lab.id, outcome: 'pass', points: ofFacts, possible: ofFacts, checks: passes } as const
const standingAfter = (journal: readonly JournalLine[], of = course) =>
  findStanding(
    {
      course: of,
      journal,
      briefing: undefined,
      timeline: buildTimeline({ snapshots: [] }, journal),
      progress: computeProgress(course.labs, journal)
    },
    lab,
    result
  )
const at = '2026-01-01T00:00:00Z'
const answers = lab.quiz.map(
  ({ id }) => ({ at, event: 'answered', lab: lab.id, question: id, right: true }) as JournalLine
)

it('checks, experiments and questions add up to the total of the lab', () => {
  const { points, possible, left } = standingAfter([])
  expect([points, possible]).toEqual([ofFacts, lab.points])
  expect(Math.min(left.experiments, left.questions)).toBeGreaterThan(0)
  expect(points + left.experiments + left.questions).toBe(possible)
})

it('an experiment that passed earlier and right answers count', () => {
  const checks = Object.fromEntries(lab.checks.map(({ id }) => [id, 'pass' as const]))
  const checked = { ...result, at, previous: '', event: 'checked', lab: lab.id, checks } as JournalLine
  expect(standingAfter([checked, ...answers])).toMatchObject({
    points: lab.points,
    left: { experiments: 0, questions: 0 }
  })
})

it('the points do not tell which answers of an exam are right', () => {
  expect(standingAfter(answers, inExam(course, { labs: [lab.id] })).points).toBe(ofFacts)
})

it('hints and lateness cost on the screen what they cost in a grade', () => {
  const grading = { hintCost: 10, late: { due: '2025-12-30T12:00:00Z', labs: {}, perDay: 10, most: 50 } }
  const checks = Object.fromEntries(listFactChecks(lab).map(({ id }) => [id, 'pass']))
  const journal = [
    { at, event: 'hint', lab: lab.id, task: 'address', rung: 2 },
    { ...result, at, event: 'checked', lab: lab.id, checks }
  ] as unknown as JournalLine[]
  const { credit } = gradeLabs({ labs: [lab], grading, values: {}, journal, report: reportLabs([result], 0), at })
  expect(credit).toBeLessThan(ofFacts * 0.8)
  expect(standingAfter(journal, withKeys(course, { grading })).points).toBe(credit)
})
