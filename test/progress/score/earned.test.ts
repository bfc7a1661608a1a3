import { describe, expect, it } from 'vitest'
import type { Outcome } from '../../../src/checks/judge/outcome.ts'
import { listFactChecks } from '../../../src/course/course.ts'
import type { JournalLine } from '../../../src/progress/journal/journal-line.ts'
import { findEarnedTasks } from '../../../src/progress/score/earned.ts'
import { findLabToResumeForFree } from '../../../src/progress/study/resume.ts'
import { requireCourseLab } from '../../../src/progress/study/study.ts'
import { loadSharedCourse } from '../../support/shared-course.ts'

const course = await loadSharedCourse('labs')
const galera = requireCourseLab(course, 'galera')
const taskOf = (name: string): string => galera.checks.find(({ id }) => id === name)?.task ?? ''

/** An imported run in which all checks of facts pass. */
const run = (experiments: Record<string, Outcome> = {}, lab = galera): JournalLine => ({
  at: '2026-01-01T00:00:00.000Z',
  previous: '',
  isImported: true,
  event: 'checked',
  lab: lab.id,
  outcome: 'pass',
  points: 0,
  possible: 0,
  checks: { ...Object.fromEntries(listFactChecks(lab).map(({ id }) => [id, 'pass'])), ...experiments }
})

describe('a task that was done on another computer', () => {
  it.each<[readonly Outcome[], boolean]>([
    [[], true],
    [['fail'], false],
    [['fail', 'pass'], true],
    [['pass', 'fail'], false],
    [['pass', 'blocked'], true],
    [['fail', 'error'], false]
  ])('after the outcomes %j of its experiment is earned: %s', (outcomes, isEarned) => {
    const journal = [run(), ...outcomes.map((outcome) => run({ 'killed-node': outcome }))]
    expect(findEarnedTasks(journal, galera).includes(taskOf('killed-node'))).toBe(isEarned)
  })

  it('is not earned if its experiment waits for one that has failed in another task', () => {
    const checks = galera.checks.map((check) =>
      check.id === 'killed-node' ? { ...check, task: taskOf('running') } : check
    )
    const isEarned = (outcome: Outcome): boolean => {
      const journal = [run({ 'row-on-every-node': outcome, 'killed-node': 'blocked' })]
      return findEarnedTasks(journal, { ...galera, checks }).includes(taskOf('running'))
    }
    expect([isEarned('pass'), isEarned('fail')]).toEqual([true, false])
  })
})

it('a learner goes on with a needed lab whose experiment has failed, so that the way there costs nothing', () => {
  const pacemaker = run({}, requireCourseLab(course, 'pacemaker'))
  expect(findLabToResumeForFree(course, [run(), pacemaker])).toBe('haproxy')
  expect(findLabToResumeForFree(course, [run({ 'killed-node': 'fail' }), pacemaker])).toBe('galera')
})
