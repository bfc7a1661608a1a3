import { describe, expect, it } from 'vitest'
import { listHomeworkLines } from '../../../src/progress/journal/attempts.ts'
import type { JournalEvent } from '../../../src/progress/journal/journal.ts'
import { upgradeJournal } from '../../../src/progress/journal/upgrade-journal.ts'
import { listSolvedTasks } from '../../../src/progress/score/solved.ts'
import { buildTimeline } from '../../../src/progress/snapshots/timeline.ts'
import { checkedLine, gradeLabs, type LabWork, line } from '../../grading/lab.ts'

const { at, previous: _, ...checked } = checkedLine(0, 'running', 'enabled', 'joined')
const created = { event: 'lab-created', id: 'a1', engine: 'lxd', prefix: '10.77' } as const
const solved = { event: 'solved', lab: 'ring', task: 'join' } as const
const save = (name: string) => ({ event: 'snapshot-saved', name }) as const
const restore = (name: string) => ({ event: 'snapshot-restored', name }) as const

const upgrade = (...events: JournalEvent[]) =>
  upgradeJournal([created, ...events].map((event, day) => line(day * 1440, event)))

const creditOf = (events: JournalEvent[], rules: LabWork = {}) => {
  const journal = listHomeworkLines(upgrade(...events))
  return gradeLabs({ journal, at, ...rules }).credit
}

describe.each([
  ['named no solved tasks', checked],
  ['named the task in every state', { ...checked, startedAt: at, solved: ['join'] }]
])('after an old `solve`, whose results %s,', (_name, handedIn) => {
  it('the files of the reference earn nothing, also when a snapshot brings them back', () => {
    expect(creditOf([solved, handedIn])).toBe(3)
    expect(creditOf([solved, save('mine'), restore('untouched'), restore('mine'), handedIn])).toBe(3)
    expect(creditOf([solved, restore('unknown'), handedIn])).toBe(3)
  })

  it('own work earns its points after a rollback, and on new controllers', () => {
    expect(creditOf([save('before'), solved, restore('before'), handedIn])).toBe(7)
    expect(creditOf([solved, { ...created, id: 'b2' }, handedIn])).toBe(7)
  })

  it('a rollback in another workspace gives no points', () => {
    expect(
      creditOf([solved, { ...restore('untouched'), workspace: 'lab/power' }, { ...handedIn, workspace: 'course' }])
    ).toBe(3)
  })
})

it('a result of today stays as it is, although the rollbacks of another computer are mixed in', () => {
  expect(creditOf([solved, { ...checked, solved: ['join'] } as JournalEvent, restore('unknown'), checked])).toBe(7)
})

it('an old `solve` belongs to the controllers that it ran on', () => {
  const solvedIn = (...events: JournalEvent[]) => {
    const journal = upgrade(...events)
    return listSolvedTasks({ journal, timeline: buildTimeline({ id: 'a1', snapshots: [] }, journal) }, 'ring')
  }
  expect(solvedIn(solved)).toEqual(['join'])
  expect(solvedIn(save('before'), solved, restore('before'))).toEqual([])
})

it('a solved task that the instructor counts keeps its date after a rollback', () => {
  const grading = { hintCost: 0, late: { due: line(3 * 1440, solved).at, labs: {}, perDay: 10, most: 100 } }
  const allowance = { due: new Map(), extraMinutes: 0, solvedCounts: new Set(['ring']) }
  expect(creditOf([solved, checked, restore('untouched'), checked], { grading, allowance })).toBe(7)
})
