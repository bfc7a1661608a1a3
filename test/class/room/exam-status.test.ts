import { expect, it } from 'vitest'
import type { ListedAttempt } from '../../../src/class/exam/attempt.ts'
import { findExamStatus } from '../../../src/class/room/exam-status.ts'

const at = (minute: number) => new Date(Date.UTC(2027, 2, 1, 9, minute)).toISOString()
const exam = { id: 'midterm', labs: ['ntp'], opens: at(0), closes: at(120), minutes: 60, taught: true }
const begun = { exam: 'midterm', begunAt: at(5) }
const working = { ...begun, extraMinutes: 0, sitting: 1, sittingBegunAt: at(5), isEnded: false }
const ended = { ...working, stoppedAt: at(65), isEnded: true }
const saved = { ...begun, endsAt: at(65), stoppedAt: at(65), savedAt: at(66) }
const reopened = { ...saved, reopenings: [{ at: at(70), minutes: 10, reason: 'fire alarm' }] }
const again = { ...working, sitting: 2, sittingBegunAt: at(80) }

it.each([
  ['a start that only the desk knows', [], working, at(65), undefined],
  ['a start and an end that only the desk knows', [], ended, at(65), 'ended'],
  ['an end that only the desk knows', [begun], ended, at(65), 'ended'],
  ['a saved exam whose learner waits for the others', [saved], ended, at(65), 'saved'],
  ['a saved exam whose learner is back at the own desk', [saved], undefined, undefined, 'saved'],
  ['a second sitting that only the desk knows', [reopened], again, at(90), undefined],
  ['a running exam whose desk is lost', [begun], undefined, at(65), undefined]
])('the room shows %s', (_, attempts: ListedAttempt[], ofDesk, endsAt, state) => {
  const status = findExamStatus({ attempts, ofDesk, findExam: () => exam, extraMinutes: 0, gradedAt: undefined })
  expect([status.exam?.endsAt, status.handedIn?.state]).toEqual([endsAt, state])
})
