// The way back from the seat of an exam, on a seat in memory. `test/e2e/class.test.ts` takes it on a real seat.

import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, vi } from 'vitest'
import { fetchWork } from '../../src/class/acts.ts'
import { type ClassAttempt, writeClassAttempt } from '../../src/class/exam/attempt.ts'
import { moveToOwnSeat } from '../../src/class/exam/change-seat.ts'
import { locateFetchedDesk, OpenClass, requireClass } from '../../src/class/store.ts'
import type { ClassWork } from '../../src/class/work.ts'
import { appendJournal } from '../../src/progress/journal/journal.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { writeLearner } from '../../src/progress/store/learner.ts'
import { inMinutes } from '../course/with-grading.ts'
import { folderWith } from '../support/folder.ts'

vi.mock('../../src/class/acts.ts')

const reopened: ClassAttempt = {
  begunAt: inMinutes(-300),
  stoppedAt: inMinutes(-240),
  savedAt: inMinutes(-240),
  reopenings: [{ at: inMinutes(-120), minutes: 10, reason: 'fire alarm' }]
}

it.each([
  ['a first sitting', undefined, 1],
  ['a reopened sitting', reopened, 2]
])('a learner stays at the seat of an exam whose desk alone knows of %s', async (_, attempt, sittings) => {
  const home = locateHome({ QUORATE_HOME: folderWith({}) })
  cpSync('test/fixtures/released/class-1', join(home.folder, 'class'), { recursive: true })
  const open = new OpenClass(home, await requireClass(home))
  const own = open.register.learners[0] ?? expect.unreachable()
  const learner = { ...own, seat: { ...own.seat, id: '00000000', exam: 'final' }, otherSeats: [own.seat] }
  if (attempt) await writeClassAttempt(home, learner, 'final', attempt)
  vi.mocked(fetchWork).mockImplementation(async () => {
    const copy = locateFetchedDesk(home, learner)
    await writeLearner(copy, { version: 1, seed: learner.seed })
    for (let count = 0; count < sittings; count += 1)
      await appendJournal(copy, { event: 'exam-begun', exam: 'final' }, { event: 'exam-ended', exam: 'final' })
    return true
  })
  const serverPool = { at: (_: unknown, use: (machine: object) => unknown) => use({}), client: vi.fn() }
  const work = { open, serverPool, job: {} } as unknown as ClassWork
  await expect(moveToOwnSeat(work, learner, 'final', {})).rejects.toThrow('class-exam-unsaved')
})
