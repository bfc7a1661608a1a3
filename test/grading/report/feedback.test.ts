import { describe, expect, it } from 'vitest'
import type { Course } from '../../../src/course/course.ts'
import { getChoiceLetter } from '../../../src/course/quiz.ts'
import { buildDocument } from '../../../src/grading/report/document.ts'
import { toHtml } from '../../../src/grading/report/html.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { foldExamGrade } from '../../../src/progress/score/exams.ts'
import { describeAsked } from '../../../src/progress/score/recorded-answer.ts'
import { html } from '../../../src/render/html/markup.ts'
import { withExam } from '../../course/with-grading.ts'
import { honest, journalOf, ownGradingContext, regraded } from '../handed-in.ts'

const { course } = await ownGradingContext()
const lab = 'memcached'
const question = course.labs
  .find(({ id }) => id === lab)
  ?.quiz.find(({ kind, points }) => kind === 'choice' && points > 0)
if (question?.kind !== 'choice') throw new Error('the lab has no question with choices')

// The learner saw the choices in another order than today's course has them.
const asked = { ...question, choices: question.choices.toReversed() }
const chosen = asked.choices.findIndex(({ correct }) => !correct)
const { text, explain } = asked.choices[chosen] ?? expect.unreachable()
const answered = {
  lab,
  question: question.id,
  answer: getChoiceLetter(chosen),
  right: false,
  asked: describeAsked(asked, {})
}
const journal = journalOf([{ event: 'answered', ...answered }])
const { grade, report, values, at } = await regraded({ ...(await honest('s1')), labs: [lab], journal })

const writePage = (of: Course): string => {
  const ofLab = { ...grade, labs: grade.labs.filter(({ id }) => id === lab) }
  const own = of.file.grading?.exams ? { ...grade, labs: [foldExamGrade('midterm', ofLab)] } : ofLab
  return toHtml(
    buildDocument({ grade: own, report, course: of, values, locale: 'en', messages: en, at }),
    en,
    'en'
  ).replace(/<\/?code>/g, '&#96;')
}

describe('the page of a grade', () => {
  it('quotes a wrong answer as the student saw it, with its explanation', () => {
    expect(writePage(course)).toContain(
      html`Your answer was “${text.en.trim()}”.</p><p class="less">${explain.en}`.text
    )
  })

  it('of an exam quotes a wrong answer, but has no explanation and no advice to hand in again', () => {
    const page = writePage(withExam(course, { labs: [lab] }))
    expect(page).toContain(html`Your answer was “${text.en.trim()}”.</p></div>`.text)
    expect(page).not.toContain('quorate submit')
  })
})
