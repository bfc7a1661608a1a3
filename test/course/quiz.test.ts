import { describe, expect, it } from 'vitest'
import { findNextHint } from '../../src/course/lesson/hints.ts'
import { loadCourse } from '../../src/course/load/loader.ts'
import { judgeAnswer, readAnswer } from '../../src/course/quiz.ts'
import type { Question } from '../../src/course/schema/question.ts'
import { getMistakeScript, listSolutionScripts } from '../../src/course/scripts.ts'

const small = await loadCourse('test/fixtures/courses/small')
const [first, second] = small.labs
const where = first?.quiz[0]
const capacity = second?.quiz[0]
if (first === undefined || second === undefined || where === undefined || capacity === undefined)
  throw new Error('fixture')
const values = { memory: 128, vip: '10.77.0.10' }

const verdict = (question: Question, typed: string) => {
  const answer = readAnswer(question, typed)
  return answer && judgeAnswer(question, answer, values)
}

describe('a question with choices', () => {
  it.each(['a', 'A', ' a ', '1', 'ａ'])('is answered right by «%s»', (typed) => {
    expect(verdict(where, typed)).toEqual({
      right: true,
      points: 1,
      explanations: [{ en: 'Yes, 10.77.0.10.', 'zh-CN': '对，10.77.0.10。' }]
    })
  })

  it('explains each choice that was taken', () => {
    expect(verdict(where, 'b')).toMatchObject({ right: false, points: 0, explanations: [{ en: 'Not there.' }] })
    expect(verdict(where, 'b，a')).toMatchObject({
      right: false,
      explanations: [{ en: 'Yes, 10.77.0.10.' }, { en: 'Not there.' }]
    })
  })

  it('tells what is incomplete from what is wrong', () => {
    const both = where.kind === 'choice' ? { ...where, choices: [...where.choices, ...where.choices] } : where
    expect(verdict(both, 'a')).toMatchObject({ right: false, points: 0, isPartial: true })
    expect(verdict(both, 'a,b')).not.toHaveProperty('isPartial')
    expect(verdict(both, 'a,c')).toMatchObject({ right: true })
  })

  it.each(['', 'c', '3', '0', 'here', 'a,', '-1'])('takes «%s» for what it is', (typed) => {
    expect(readAnswer(where, typed)).toEqual(typed === 'a,' ? { kind: 'choice', chosen: [0] } : undefined)
  })
})

describe('a question for a number', () => {
  it.each([
    ['384', true],
    ['385', true],
    ['383.0', true],
    ['３８４', true],
    ['386', false],
    ['0', false]
  ])('with the answer %s is %s', (typed, right) => {
    expect(verdict(capacity, typed)).toMatchObject({ right, points: right ? 2 : 0 })
  })

  it('names the misconception that a wrong number shows', () => {
    expect(verdict(capacity, '128')?.explanations[0]?.en).toBe('That is one.')
    expect(verdict(capacity, '5')?.explanations[0]?.en).toBe('It adds up.')
  })

  it.each([
    ['367,9', 367.9],
    ['３６７，９', 367.9],
    ['367。9', 367.9],
    ['0,999', 0.999],
    ['367.9 min', 367.9],
    ['99,9%', 99.9],
    ['368分钟', 368],
    ['1 250', 1250],
    ['1,250.5', 1250.5],
    ['1.250,5', 1250.5],
    ['1,250,000', 1_250_000],
    ['1.250', 1.25],
    ['−3', -3]
  ])('reads «%s» as %s', (typed, value) => {
    expect(readAnswer(capacity, typed)).toEqual({ kind: 'number', value })
  })

  it.each(['', 'many', '1e3', '0x10', 'Infinity', '1,234', '1,2,3', '3 4', '5k', '2万', '..', '.'])(
    'does not take «%s» for a number',
    (typed) => {
      expect(readAnswer(capacity, typed)).toBeUndefined()
    }
  )

  it('is not answered by a choice', () => {
    expect(judgeAnswer(capacity, { kind: 'choice', chosen: [0] }, values).right).toBe(false)
  })
})

describe('the hints of a task', () => {
  it('come one after another and end', () => {
    const [task] = first.tasks
    if (task === undefined) throw new Error('fixture')
    expect(findNextHint(task, 1, values, [], 'zh-CN')).toEqual({
      rung: 2,
      of: 3,
      text: '二 10.77.0.10'
    })
    expect(findNextHint(task, 3, values, [], 'en')).toBeUndefined()
  })
})

describe('the scripts of a lab', () => {
  it('are one a task, a route’s own in place of the solution’s', async () => {
    expect(
      (await listSolutionScripts(second)).map(({ task, file }) => [task, file.split('/').slice(-2).join('/')])
    ).toEqual([['serve', 'solution/01-serve.sh']])
    expect((await listSolutionScripts(second, 'other-way'))[0]?.file).toMatch(/routes\/other-way\/01-serve\.sh$/)
    expect(getMistakeScript(second, 'stopped')).toMatch(/mistakes\/stopped\.sh$/)
  })

  it('are none where a lab has questions only', async () => {
    expect(await listSolutionScripts({ ...second, checks: [] })).toEqual([])
  })

  it('are missed by name', async () => {
    const lab = { ...second, tasks: second.tasks.map((task) => ({ ...task, id: 'other' })) }
    await expect(listSolutionScripts(lab)).rejects.toMatchObject({ code: 'script-absent' })
  })
})
