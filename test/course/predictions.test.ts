import { describe, expect, it } from 'vitest'
import { addBlockIds } from '../../src/course/lesson/block-ids.ts'
import { gap, hideAnswers } from '../../src/course/lesson/gaps.ts'
import { findCodeBlocks, readLessonText } from '../../src/course/lesson/lesson.ts'
import { listOutcomes, listPredictions, showPredictions } from '../../src/course/lesson/predictions.ts'
import { lintPredictions, outlinePredictions } from '../../src/course/lint/lint-markers.ts'
import type { Question } from '../../src/course/schema/question.ts'
import { loadSharedCourse } from '../support/shared-course.ts'

const text = { en: 'Text', 'zh-CN': '文字' }
const questionWith = (id: string, points: number): Question => ({
  id,
  points,
  kind: 'choice',
  question: text,
  choices: [{ text, explain: text, correct: true }]
})
const quiz = [questionWith('guess', 0), questionWith('graded', 1)]
const [ask, outcome, end] = ['<!-- predict guess -->', '<!-- outcome -->', '<!-- end -->']

const show = (...lines: readonly string[]): string =>
  showPredictions(lines.join('\n'), quiz, { question: ({ id }) => `ask ${id}`, outcome: (_, told) => `(${told})` })

const lint = (lines: readonly string[]): readonly string[] => {
  const found: string[] = []
  lintPredictions({ file: '', text: lines.join('\n') }, quiz, ({ line }, { code }) => found.push(`${line} ${code}`))
  return found
}

describe('the markers of a prediction', () => {
  it('give each outcome to the question before it', () =>
    expect(show(ask, 'Do.', outcome, 'A', 'B', end, 'More.', outcome, 'C', end)).toBe(
      'ask guess\nDo.\n(A\nB)\nMore.\n(C)'
    ))

  it('are plain text in a block of code', () => expect(show('~~~file', ask, '~~~')).toBe(`~~~file\n${ask}\n~~~`))

  it('hide nothing if their question does not exist', () =>
    expect(show('<!-- predict gone -->', outcome, 'A', end)).toContain('\nA'))

  it('differ between two lessons if one lacks an outcome', () =>
    expect(outlinePredictions([ask, outcome, end].join('\n'))).not.toBe(outlinePredictions(ask)))

  it.each([
    [[ask, outcome, '~~~output', 'A', '~~~', end], []],
    [[ask], ['1 prediction-without-outcome']],
    [[ask, outcome, 'A'], ['2 prediction-marker']],
    [
      [ask, outcome, '## Next', end],
      ['2 prediction-marker', '4 prediction-marker']
    ],
    [[ask, outcome, end, '## Next', outcome], ['5 prediction-marker']],
    [[ask, outcome, outcome, end], ['3 prediction-marker']],
    [['<!--predict guess-->'], ['1 prediction-marker']],
    [[`Text ${ask}`], ['1 prediction-marker']],
    [['<!-- predict gues -->', outcome, end], ['1 unknown']],
    [['<!-- predict graded -->', outcome, end], ['1 prediction-points']],
    [[ask, outcome, end, ask], ['4 duplicate']],
    [[ask, outcome, 'A', '~~~sh', 'ls', '~~~', end], ['4 work-in-outcome']]
  ])('are checked by lint: %j', (lines, problems) => expect(lint(lines)).toEqual(problems))
})

const { labs } = await loadSharedCourse('labs')

describe.each(['galera', 'pacemaker', 'haproxy', 'keystone'])('the predictions of %s', (id) => {
  const lab = labs.find((candidate) => candidate.id === id) ?? expect.unreachable()

  it('are at least two, and each outcome waits for a block that the learner sees', async () => {
    const lesson = addBlockIds(await readLessonText(lab, 'en'))
    const shown = hideAnswers(lesson)
    expect(listPredictions(lesson, lab.quiz).length).toBeGreaterThanOrEqual(2)
    expect(listOutcomes(lesson).filter(({ after }) => !shown.includes(`#${after}`))).toEqual([])
  })
})

describe.each(['memcached', 'galera', 'rabbitmq', 'pacemaker', 'power', 'volumes'])('the lesson of %s', (id) => {
  const lab = labs.find((candidate) => candidate.id === id) ?? expect.unreachable()

  it('asks at least three predictions', async () =>
    expect(listPredictions(await readLessonText(lab, 'en'), lab.quiz).length).toBeGreaterThanOrEqual(3))

  it('has no answer to a gap in the same block, not even a single word', async () => {
    const givenAway = findCodeBlocks(await readLessonText(lab, 'en')).flatMap(({ text: code }) =>
      [...code.matchAll(gap)].flatMap(([, answer = '']) => (code.replace(gap, '').includes(answer) ? answer : []))
    )
    expect(givenAway).toEqual([])
  })
})
