import { expect, it } from 'vitest'
import { findAttempts, listExamLines, selectCurrentLines } from '../../../src/progress/journal/attempts.ts'
import { upgradeJournal } from '../../../src/progress/journal/upgrade-journal.ts'
import { line } from '../../grading/lab.ts'

const exam = 'midterm'
const answered = (minute: number, question: string, answer: string) =>
  line(minute, { event: 'answered', lab: 'ring', question, answer, right: false })
const reopened = [
  line(0, { event: 'exam-begun', exam }),
  answered(1, 'why', 'first'),
  answered(2, 'votes', 'kept'),
  line(3, { event: 'exam-stopped', exam }),
  line(4, { event: 'exam-ended', exam }),
  answered(5, 'why', 'homework'),
  line(6, { event: 'exam-begun', exam }),
  answered(7, 'why', 'changed')
]
const answersIn = (journal: typeof reopened) =>
  selectCurrentLines(upgradeJournal(journal)).flatMap((entry) =>
    entry.event === 'answered' ? `${entry.lab} ${entry.answer}` : []
  )

it('a reopened exam runs again with its earlier answers, and without the homework between', () => {
  expect(findAttempts(reopened).get(exam)).toMatchObject({ sitting: 2, stoppedAt: undefined, isEnded: false })
  expect(answersIn(reopened)).toEqual(['ring kept', 'ring changed'])
})

it('the last answer of all sittings counts', () => {
  const ended = [...reopened, line(8, { event: 'exam-ended', exam })]
  expect(answersIn(ended)).toEqual(['ring homework'])
  expect(
    listExamLines(upgradeJournal(ended), exam).flatMap((entry) => ('answer' in entry ? entry.answer : []))
  ).toEqual(['kept', 'changed'])
})
