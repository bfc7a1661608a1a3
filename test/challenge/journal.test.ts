import { describe, expect, it } from 'vitest'
import { concealLab } from '../../src/check/conceal.ts'
import { asChallenge } from '../../src/course/challenge/challenge.ts'
import { buildTimeline } from '../../src/lab/snapshots/timeline.ts'
import { currentView } from '../../src/lab/store/attempts.ts'
import { findBestResults, listChallengeRuns } from '../../src/lab/store/challenges.ts'
import type { JournalEvent } from '../../src/lab/store/journal.ts'
import { gradeChallenges } from '../../src/score/challenges.ts'
import { computeProgress } from '../../src/score/progress.ts'
import { checkedLine, lab, line, reportWith } from '../grade/lab.ts'
import { help, passed, wholeRun } from './runs.ts'

const journalOf = (...events: JournalEvent[]) => currentView(events.map((event, minute) => line(minute, event)))

describe('the help of a challenge', () => {
  const helpIn = (...events: JournalEvent[]) =>
    listChallengeRuns(journalOf(...wholeRun('a', 'ring', 'build', ...events)))[0]?.help

  it('counts each hint and each look at the causes, and the lesson once', () => {
    expect(helpIn(help('causes'), help('lesson'), help('hint'), help('lesson'), help('causes'))).toBe(4)
  })

  it('does not count after it is passed', () => {
    expect(helpIn(passed, help('causes'))).toBe(0)
  })
})

describe('a challenge lowers nothing', () => {
  const homework = [
    checkedLine(0, 'running', 'enabled', 'joined'),
    { event: 'snapshot-saved', name: examPoint }
  ] as const
  const inside: JournalEvent[] = [checkedLine(0), { event: 'hint', lab: 'ring', task: 'join', rung: 3 }, help('hint')]
  const [away, back] = ['untouched', examPoint].map((name): JournalEvent => ({ event: 'snapshot-restored', name }))

  it('with its hints and its failed checks', () => {
    const progressAfter = (...events: JournalEvent[]) => computeProgress([lab], journalOf(...homework, ...events))
    expect(progressAfter(...wholeRun('a', 'ring', 'build', ...inside))).toEqual(progressAfter())
  })

  it('where a kill has put the rollback before the line that ends it', () => {
    const journal = journalOf(...homework, away!, ...wholeRun('a', 'ring', 'build', ...inside, back!))
    expect(buildTimeline({ snapshots: [] }, journal).present.labs['ring']?.passing).toHaveLength(3)
  })

  it('with a later run that is worse', () => {
    const journal = journalOf(
      ...wholeRun('a', 'ring', 'build', help('hint'), help('hint'), passed),
      ...wholeRun('b', 'ring', 'build', help('hint'), passed),
      ...wholeRun('c', 'ring', 'build')
    )
    expect(findBestResults(listChallengeRuns(journal))).toMatchObject([{ help: 1, passedAt: expect.any(String) }])
    const grading = { hintCost: 0, challenges: { points: { 'ring.build': 40, 'ring.repair': 20 }, helpCost: 25 } }
    expect(gradeChallenges({ grading, journal })).toMatchObject([
      { id: 'challenges.ring.build', outcome: 'pass', credit: 30 },
      { id: 'challenges.ring.repair', outcome: 'not-yet', credit: 0 }
    ])
  })
})

it('a challenge that is passed after the deadline counts less', () => {
  const late = { due: '2026-02-28T12:00:00Z', labs: {}, perDay: 10, most: 100 }
  const grading = { hintCost: 0, late, challenges: { points: { 'ring.build': 40 }, helpCost: 25 } }
  expect(gradeChallenges({ grading, journal: journalOf(...wholeRun('a', 'ring', 'build', passed)) })).toMatchObject([
    { credit: 36 }
  ])
})

describe('a result without help', () => {
  const resultWith = (outcomes: Parameters<typeof reportWith>[0]) => {
    const [result] = reportWith(outcomes).labs
    const checks = result!.checks.map((check) => ({ ...check, observed: 'secret', failedOn: ['controller2' as const] }))
    return { ...result!, checks, remarks: [] }
  }

  it('has the outcomes of a build, and nothing else', () => {
    expect(concealLab(asChallenge(lab, 'build'), resultWith({ joined: 'fail' }))).toEqual(
      reportWith({ joined: 'fail' }).labs[0]
    )
  })

  it('has no check of a repair while one of them does not pass', () => {
    const repair = asChallenge(lab, 'repair')
    expect(concealLab(repair, resultWith({ joined: 'not-yet' }))).toMatchObject({ outcome: 'fail', checks: [] })
    expect(concealLab(repair, resultWith({})).checks).toHaveLength(3)
  })
})
