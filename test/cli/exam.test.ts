import { writeFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { appendJournal, readJournal } from '../../src/progress/journal/journal.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { ensureLearner } from '../../src/progress/store/learner.ts'
import { copyFirstLabs } from '../course/first-labs.ts'
import { courseWith, inMinutes, openExam } from '../course/with-grading.ts'
import { folderWith } from '../support/folder.ts'
import { quorate } from '../support/program.ts'

const learnerOf = (grading: string, environment = {}) => {
  const [course, folder] = [courseWith(grading, copyFirstLabs), folderWith({})]
  const run = (...args: readonly string[]) =>
    quorate(['--course', course, ...args], { QUORATE_HOME: folder, ...environment })
  const errorOf = async (...args: readonly string[]) => JSON.parse((await run('--json', ...args)).stdout).error?.code
  return { run, errorOf, home: locateHome({ QUORATE_HOME: folder }) }
}

const begun = { event: 'exam-begun', exam: 'midterm' } as const

describe('a lab that opens by date', () => {
  it('shows that date, and cannot be read, checked or solved before', async () => {
    const { run, errorOf } = learnerOf(`{ timeZone: Asia/Tokyo, opens: { galera: 2099-03-01, ntp: ${inMinutes(-1)} } }`)
    expect((await run('labs')).stdout).toMatch(/galera .* locked .* opens Mar 1, 2099, 00:00 GMT\+9/)
    const codes = await Promise.all(['read', 'check', 'solve', 'goto'].map((command) => errorOf(command, 'galera')))
    expect(new Set(codes)).toEqual(new Set(['lab-not-open']))
    expect(await errorOf('read', 'ntp')).toBeUndefined()
  })
})

describe('while an exam is open', () => {
  it('its labs give no hints and no answers as homework', async () => {
    const { errorOf } = learnerOf(openExam('memcached'))
    expect([await errorOf('hint', 'memcached'), await errorOf('quiz', 'memcached')]).toEqual([
      'lab-in-exam',
      'lab-in-exam'
    ])
  })

  it('a learner in it sees the time, can open only its labs, and is not told whether an answer is right', async () => {
    const { run, errorOf, home } = learnerOf(openExam('concepts'))
    await appendJournal(home, { event: 'passed', lab: 'concepts' }, begun)
    const { stdout } = await run('labs')
    expect(stdout).toMatch(
      /concepts .* open .*\n +the exam midterm is open\n(?:.* after the exam\n){4} +midterm .*\nExam midterm \(concepts\).*: 60 min left\n/
    )
    for (const answer of ['a', 'b'])
      expect(await run('quiz', 'concepts', '--answer', `replication=${answer}`)).toMatchObject({
        code: 0,
        stdout: 'replication: Your answer is saved.\n'
      })
    expect((await readJournal(home)).filter((line) => 'right' in line && line.right)).toEqual([])
    expect([await errorOf('read', 'ntp'), await errorOf('grade'), await errorOf('hint', 'concepts')]).toEqual([
      'exam-running',
      'exam-running',
      'exam-no-help'
    ])
  })

  it("extra time is on the learner's clock", async () => {
    const { run, home } = learnerOf(openExam('concepts'))
    await appendJournal(home, { ...begun, extraMinutes: 30 })
    expect((await run('labs')).stdout).toContain('90 min left')
  })

  it('no answer is taken after the time', async () => {
    const { errorOf, home } = learnerOf(openExam('concepts'))
    writeFileSync(home.journal, `${JSON.stringify({ at: inMinutes(-61), previous: '', ...begun })}\n`)
    expect(await errorOf('quiz', 'concepts', '--answer', 'replication=a')).toBe('exam-over')
  })
})

describe('in a desk', () => {
  const inDesk = { QUORATE_GATE: '/none' }

  it('an exam does not begin before the instructor holds it, and an extension stands beside its lab', async () => {
    const grading = openExam('memcached').replace('{', '{ timeZone: UTC, late: { due: 2099-03-01, perDay: 1 },')
    const { run, home } = learnerOf(grading, inDesk)
    await ensureLearner(home)
    writeFileSync(home.briefing, JSON.stringify({ due: { ntp: '2099-03-08T12:00:00Z' } }))
    expect((await run('exam', '--yes')).stdout).toContain('has not started the exam')
    expect((await run('labs')).stdout).toMatch(/ntp .* due Mar 8, 2099, 12:00 UTC.*galera .* due Mar 1, 2099, 23:59/s)
  })

  it('the desk of an exam ends the time by itself, with the extra time that it was told', async () => {
    const { run, home } = learnerOf(openExam('memcached'), inDesk)
    await ensureLearner(home)
    writeFileSync(home.journal, `${JSON.stringify({ at: inMinutes(-61), previous: '', ...begun })}\n`)
    const stateWith = async (extraMinutes: number) => {
      writeFileSync(home.briefing, JSON.stringify({ exam: 'midterm', extraMinutes }))
      return JSON.parse((await run('labs', '--json')).stdout).exams[0].state
    }
    expect([await stateWith(10), await stateWith(0)]).toEqual(['running', 'over'])
  })

  it('the desk of an exam lists no other lab', async () => {
    const { run, home } = learnerOf(openExam('memcached'), { ...inDesk, QUORATE_EXAM_DESK: '1' })
    await ensureLearner(home)
    writeFileSync(home.briefing, JSON.stringify({ exam: 'midterm' }))
    await appendJournal(home, begun)
    expect(JSON.parse((await run('labs', '--json')).stdout).labs).toMatchObject([{ id: 'memcached' }])
  })

  it.each(['labs', 'up', 'check'])('`%s` says whom to ask after the files of Quorate were deleted', async (command) => {
    expect((await learnerOf('{}', inDesk).run(command)).stderr).toContain('Ask your instructor')
  })
})
