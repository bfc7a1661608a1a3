import { describe, expect, it } from 'vitest'
import { concealLab } from '../../../src/checks/judge/conceal.ts'
import { turnIntoChallenge } from '../../../src/course/challenge/challenge.ts'
import { helpSteps } from '../../../src/course/challenge/kinds.ts'
import { listGradedParts } from '../../../src/course/grading/parts.ts'
import type { Grading } from '../../../src/course/schema/course.ts'
import { selectCurrentLines } from '../../../src/progress/journal/attempts.ts'
import { findBestResults, listChallengeRuns } from '../../../src/progress/journal/challenges.ts'
import type { JournalEvent, JournalLine } from '../../../src/progress/journal/journal.ts'
import { oldReturnPoint, upgradeJournal } from '../../../src/progress/journal/upgrade-journal.ts'
import { gradeChallenges, listRunsThatMayCount } from '../../../src/progress/score/challenges.ts'
import { computeProgress } from '../../../src/progress/score/progress.ts'
import { leftPoint } from '../../../src/progress/snapshots/snapshot-names.ts'
import { buildTimeline } from '../../../src/progress/snapshots/timeline.ts'
import { checkedLine, courseOf, lab, line, reportWith } from '../../grading/lab.ts'
import { help, passed, scored, wholeRun } from './challenge-runs.ts'

const journalOf = (...events: JournalEvent[]) =>
  selectCurrentLines(upgradeJournal(events.map((event, minute) => line(minute, event))))

const gradeAll = ({ grading, journal }: { grading: Grading; journal: readonly JournalLine[] }) => {
  const course = courseOf(grading, [{ ...lab, hasSheet: true, repairs: ['any'] }])
  return gradeChallenges({ course, journal }, listGradedParts(course))
}
const allPass = [scored('running', 'enabled', 'joined'), passed]

describe('the help of a challenge', () => {
  const helpIn = (...events: JournalEvent[]) =>
    listChallengeRuns(journalOf(...wholeRun('a', 'ring', 'build', ...events)))[0]?.help

  const grading = { hintCost: 0, challenges: { points: { 'ring.build': 40, 'ring.repair': 20 } } }
  const creditsOf = (...events: JournalEvent[]) =>
    gradeAll({ grading, journal: journalOf(...events) }).map(({ credit }) => credit)
  const allHelp = [...helpSteps.map((step) => help(step, 'ring.joined')), help('lesson')]
  const namedCause = { ...help('causes', 'ring.joined'), endsPoints: true } as const

  it('is counted, and has no price', () => {
    expect(helpIn(...allHelp, ...allHelp)).toBe(4)
    expect(creditsOf(...wholeRun('a', 'ring', 'build', ...allHelp, ...allPass))).toEqual([40, 0])
  })

  it('leaves a run of a repair without points if it names the cause, and a new run earns them', () => {
    const first = wholeRun('a', 'ring', 'repair', scored('running'), namedCause, ...allPass)
    const second = wholeRun('b', 'ring', 'repair', help('command', 'ring.joined'), help('lesson'), ...allPass)
    expect(gradeAll({ grading, journal: journalOf(...first) })[1]).toMatchObject({
      credit: 0,
      reductions: [{ why: 'cause' }]
    })
    expect(creditsOf(...first, ...second)).toEqual([0, 20])
    const runs = listChallengeRuns(journalOf(...first, ...second))
    expect(listRunsThatMayCount(runs).map(({ id }) => id)).toContain('b')
    expect(findBestResults(runs)).toEqual([{ lab: 'ring', kind: 'repair', help: 2, passedAt: expect.any(String) }])
  })

  it('from before version 0.14.0 leaves a repair its points, although it has named the cause', () => {
    expect(creditsOf(...wholeRun('a', 'ring', 'repair', ...allHelp, ...allPass))).toEqual([0, 20])
  })

  it('is not counted if an instructor has asked for it, also when the learner reads it again', () => {
    const ofInstructor = { ...help('causes', 'ring.joined'), isFree: true } as const
    expect(helpIn(ofInstructor, help('command', 'ring.joined'), help('causes', 'ring.joined'))).toBe(0)
  })

  it('of version 0.10.0 counts each hint and each look at the causes, and the lesson once', () => {
    expect(helpIn(help('causes'), help('lesson'), help('hint'), help('lesson'), help('causes'))).toBe(4)
  })

  it('does not count after it is passed', () => {
    expect(helpIn(passed, help('causes'))).toBe(0)
  })
})

describe('a challenge lowers nothing', () => {
  const done = checkedLine(0, 'running', 'enabled', 'joined')
  const homework = [done, { event: 'snapshot-saved', name: leftPoint }] as const
  const inside: JournalEvent[] = [checkedLine(0), { event: 'hint', lab: 'ring', task: 'join', rung: 3 }, help('hint')]

  it('with its hints and its failed checks', () => {
    const progressAfter = (...events: JournalEvent[]) => computeProgress([lab], journalOf(...homework, ...events))
    expect(progressAfter(...wholeRun('a', 'ring', 'build', ...inside))).toEqual(progressAfter())
  })

  it('with a rollback in its own workspace', () => {
    const rollback = { event: 'snapshot-restored', name: 'untouched' } as const
    const journal = journalOf(...homework, ...wholeRun('a', 'ring', 'build', ...inside, rollback))
    expect(buildTimeline({ snapshots: [] }, journal).present.labs['ring']?.passing).toHaveLength(3)
  })

  it('where a kill of version 0.9.0 has put the rollback before the line that ends it', () => {
    const journal = journalOf(
      done,
      { event: 'snapshot-saved', name: oldReturnPoint },
      { event: 'snapshot-restored', name: 'untouched' },
      { event: 'exam-begun', exam: 'a', challenge: { lab: 'ring', kind: 'build', mistakes: [] } },
      ...inside,
      { event: 'snapshot-restored', name: oldReturnPoint },
      { event: 'exam-ended', exam: 'a' }
    )
    expect(buildTimeline({ snapshots: [] }, journal).present.labs['ring']?.passing).toHaveLength(3)
  })

  it('with a later run that is worse', () => {
    const journal = journalOf(
      ...wholeRun('a', 'ring', 'build', help('hint'), help('hint'), ...allPass),
      ...wholeRun('b', 'ring', 'build', help('hint'), ...allPass),
      ...wholeRun('c', 'ring', 'build')
    )
    expect(findBestResults(listChallengeRuns(journal))).toMatchObject([{ help: 1, passedAt: expect.any(String) }])
    const grading = { hintCost: 0, challenges: { points: { 'ring.build': 40, 'ring.repair': 20 } } }
    expect(gradeAll({ grading, journal })).toMatchObject([
      { id: 'challenges.ring.build', outcome: 'pass', credit: 40 },
      { id: 'challenges.ring.repair', outcome: 'not-yet', credit: 0 }
    ])
  })
})

it('a build of one task earns no points of the whole build, and puts no evidence into a submission', () => {
  const [begun, ...rest] = wholeRun('a', 'ring', 'build', ...allPass)
  const journal = journalOf({ ...begun, task: 'join' } as JournalEvent, ...rest)
  const grading = { hintCost: 0, challenges: { points: { 'ring.build': 40 } } }
  expect(gradeAll({ grading, journal })).toMatchObject([{ outcome: 'not-yet', credit: 0 }])
  expect(listRunsThatMayCount(listChallengeRuns(journal))).toEqual([])
})

it('a challenge that is passed after the deadline counts less', () => {
  const late = { due: '2026-02-28T12:00:00Z', labs: {}, perDay: 10, most: 100 }
  const grading = { hintCost: 0, late, challenges: { points: { 'ring.build': 40 } } }
  expect(gradeAll({ grading, journal: journalOf(...wholeRun('a', 'ring', 'build', ...allPass)) })).toMatchObject([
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
    expect(concealLab(turnIntoChallenge(lab, 'build'), resultWith({ joined: 'fail' }))).toEqual(
      reportWith({ joined: 'fail' }).labs[0]
    )
  })

  it('has no check of a repair while one of them does not pass', () => {
    const repair = turnIntoChallenge(lab, 'repair')
    expect(concealLab(repair, resultWith({ joined: 'not-yet' }))).toMatchObject({ outcome: 'fail', checks: [] })
    expect(concealLab(repair, resultWith({})).checks).toHaveLength(3)
  })
})
