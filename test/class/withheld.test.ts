import { globSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { courseForDesks } from '../../src/class/exam/withheld.ts'
import { loadCourse } from '../../src/course/load/loader.ts'
import { homeOf } from '../../src/lab/store/home.ts'
import { closedLabs } from '../../src/lab/study/schedule.ts'
import { copyFirstLabs } from '../course/first-labs.ts'
import { courseWith, linkLabs, openExam } from '../course/with-grading.ts'
import { folderWith } from '../dev/folder.ts'

const squeezed = (text: string): string => text.replace(/[\s'"\\]/g, '')

const textIn = (folder: string): string =>
  squeezed(
    globSync(join(folder, '**'))
      .filter((path) => statSync(path).isFile())
      .map((path) => readFileSync(path, 'utf8'))
      .join()
  )

const forDesks = async (grading: string, held?: string, copy = copyFirstLabs) => {
  const course = await loadCourse(courseWith(grading, copy))
  const folder = await courseForDesks(homeOf({ QUORATE_HOME: folderWith({}) }), course, held)
  return { course, folder, onDesks: await loadCourse(folder) }
}

describe('the course on desks', () => {
  it('keeps the scripts of the defects that an exam starts with, but not their repairs', async () => {
    const { folder, onDesks } = await forDesks(openExam('takeover'), 'midterm', linkLabs)
    const names = onDesks.labs.find(({ id }) => id === 'takeover')?.mistakes.map(({ name }) => `mistakes/${name}.sh`)
    expect(names).toHaveLength(20)
    expect(globSync('**/*.sh', { cwd: join(folder, '19-takeover') }).sort()).toEqual(names?.sort())
  })

  it('has no solution, hint or right answer of the exam that is held, nor has the built program', async () => {
    const { course, folder, onDesks } = await forDesks(openExam('concepts, memcached'), 'midterm')
    const labs = course.labs.filter(({ id }) => ['concepts', 'memcached'].includes(id))
    const secrets = labs.flatMap((lab) => [
      ...globSync(join(lab.folder, '{solution,routes/*}', '*.sh')).map((path) => readFileSync(path, 'utf8')),
      ...lab.tasks.flatMap(({ hints }) => hints.map(({ en }) => en)),
      ...lab.quiz.flatMap((one) =>
        one.kind === 'number' ? one.explain.en : one.choices.map(({ explain }) => explain.en)
      )
    ])
    const foundIn = (text: string) => secrets.filter((secret) => text.includes(squeezed(secret)))
    expect(foundIn(textIn(course.folder)).length).toBeGreaterThan(secrets.length * 0.9)
    expect(foundIn(textIn(folder) + textIn('dist'))).toEqual([])
    const answers = onDesks.labs
      .filter(({ id }) => labs.some((lab) => lab.id === id))
      .flatMap(({ quiz }) =>
        quiz.flatMap((one): unknown[] =>
          one.kind === 'number' ? [one.answer] : one.choices.map(({ correct }) => correct)
        )
      )
    expect(new Set(answers)).toEqual(new Set([0, true]))
    // Also after the closing time, as long as somebody has extra time.
    expect([...closedLabs(onDesks, Date.UTC(2100, 0)).keys()]).toEqual(['concepts', 'memcached'])
  })

  it('has the gaps of a lesson in an exam, without their answers', async () => {
    const { folder } = await forDesks(openExam('keystone'), 'midterm', linkLabs)
    for (const lesson of ['lesson.en.md', 'lesson.zh-CN.md']) {
      const text = readFileSync(join(folder, '12-keystone', lesson), 'utf8')
      expect(text).toContain('____')
      expect(text).not.toMatch(/\[\?|^```.* hint$/m)
    }
  })

  it('is the whole course while no exam is held', async () => {
    const { course, folder } = await forDesks(openExam('memcached'))
    expect(folder).toBe(course.folder)
  })

  it('has a lab that is not taught only during its exam', async () => {
    const grading = openExam('galera', 'taught: false')
    expect(globSync(join((await forDesks(grading)).folder, '*galera'))).toEqual([])
    expect((await forDesks(grading, 'midterm')).onDesks.file.labs).toContain('galera')
  })

  it('has no solutions where the whole course is an exam', async () => {
    const { folder } = await forDesks('{ exam: { labs: [ntp], minutes: 30 } }')
    expect(globSync(join(folder, '*-{ntp,memcached}', 'solution'))).toEqual([expect.stringContaining('memcached')])
  })
})
