import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { appendJournal, readJournal } from '../../src/progress/journal/journal.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { copyFirstLabs } from '../course/first-labs.ts'
import { courseWith, openExam } from '../course/with-grading.ts'
import { folderWith } from '../support/folder.ts'
import { quorate } from '../support/program.ts'

const question = 'controller3 swaps the first two'
const outcome = 'found 990'
const otherOutcome = 'found 2006'

const learnerOf = (course = courseWith('{}', copyFirstLabs)) => {
  const folder = folderWith({})
  const run = (...args: readonly string[]) => quorate(['--course', course, ...args], { QUORATE_HOME: folder })
  const read = async (...args: readonly string[]) => (await run('read', 'memcached', ...args)).stdout
  return { run, read, folder, home: locateHome({ QUORATE_HOME: folder }) }
}

describe('a prediction on the command line', () => {
  it('hides its outcome, and names the commands that answer and skip it', async () => {
    const { read } = learnerOf()
    for (const text of await Promise.all([read(), read('--json')])) {
      expect(text).toContain(question)
      expect(text).toContain('- c) About 1000')
      expect(text).toMatch(/quiz memcached --answer predict-order=.* quiz memcached --skip predict-order/)
      expect(text).not.toMatch(new RegExp(`${outcome}|<!--`))
    }
  })

  it.each([
    ['--answer', 'predict-order=a'],
    ['--skip', 'predict-order']
  ])('shows only its own outcome after %s', async (...args) => {
    const { run, read } = learnerOf()
    await run('quiz', 'memcached', ...args)
    const text = await read()
    expect(text).toContain(outcome)
    expect(text).not.toContain(otherOutcome)
  })

  it('is the only kind of question that can be skipped', async () => {
    const { run, home } = learnerOf()
    const { stdout } = await run('--json', 'quiz', 'memcached', '--skip', 'predict-order', 'replication')
    expect(JSON.parse(stdout).error.code).toBe('not-a-prediction')
    expect(await readJournal(home)).toEqual([])
  })

  it('has its outcome at the end of a handout and of a web page', async () => {
    const { read, folder } = learnerOf()
    const file = join(folder, 'lesson.html')
    const [handout] = await Promise.all([read('--handout'), read('--html', file)])
    for (const text of [handout, readFileSync(file, 'utf8')]) {
      const heading = text.lastIndexOf('Outcomes of the predictions')
      expect(text.indexOf(question)).toBeLessThan(heading)
      expect(text.indexOf(outcome)).toBeGreaterThan(heading)
    }
  })

  it('works during an exam, without a verdict', async () => {
    const { run, read, home } = learnerOf(courseWith(openExam('memcached'), copyFirstLabs))
    await appendJournal(home, { event: 'exam-begun', exam: 'midterm' })
    expect(await read()).not.toContain(outcome)
    const answered = await run('quiz', 'memcached', '--answer', 'predict-order=a')
    expect(answered.stdout).toBe('predict-order: Your answer is saved.\n')
    await run('quiz', 'memcached', '--skip', 'predict-stop')
    expect(await read()).toMatch(new RegExp(`${outcome}.*${otherOutcome}`, 's'))
  })
})
