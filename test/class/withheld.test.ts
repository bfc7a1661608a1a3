import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { prepareCourseForDesks } from '../../src/class/exam/withheld.ts'
import { loadCourse } from '../../src/course/load/loader.ts'
import { locateHome } from '../../src/lab/store/home.ts'
import { copyFirstLabs } from '../course/first-labs.ts'
import { courseWith, linkLabs, openExam } from '../course/with-grading.ts'
import { folderWith } from '../dev/folder.ts'

const forDesks = async (grading: string, copy = copyFirstLabs) => {
  const course = await loadCourse(courseWith(grading, copy))
  const folder = await prepareCourseForDesks(locateHome({ QUORATE_HOME: folderWith({}) }), course)
  return { course, folder, onDesks: await loadCourse(folder) }
}

describe('the course on desks', () => {
  it('keeps the scripts of the defects that an exam starts with, but not their repairs', async () => {
    const { folder, onDesks } = await forDesks(
      '{ exams: [{ id: exam, openBook: true, labs: [takeover], minutes: 30 }] }',
      linkLabs
    )
    const names = onDesks.labs.find(({ id }) => id === 'takeover')?.mistakes.map(({ name }) => `mistakes/${name}.sh`)
    expect(names).toHaveLength(20)
    expect(globSync('**/*.sh', { cwd: join(folder, '19-takeover') }).sort()).toEqual(names?.sort())
  })

  it('has the gaps of a lesson in an exam, without their answers', async () => {
    const { folder } = await forDesks(
      '{ exams: [{ id: exam, openBook: true, labs: [keystone], minutes: 30 }] }',
      linkLabs
    )
    for (const lesson of ['lesson.en.md', 'lesson.zh-CN.md']) {
      const text = readFileSync(join(folder, '12-keystone', lesson), 'utf8')
      expect(text).toContain('____')
      expect(text).not.toMatch(/\[\?|^```.* hint$/m)
    }
  })

  it('is the whole course where the labs of all exams are taught', async () => {
    const { course, folder } = await forDesks(openExam('memcached'))
    expect(folder).toBe(course.folder)
  })

  it('lacks a lab that is not taught', async () => {
    const grading = openExam('galera', 'taught: false')
    expect(globSync(join((await forDesks(grading)).folder, '*galera'))).toEqual([])
  })

  it('has no solutions where the whole course is an exam', async () => {
    const { folder } = await forDesks('{ exams: [{ id: exam, openBook: true, labs: [ntp], minutes: 30 }] }')
    expect(globSync(join(folder, '*-{ntp,memcached}', 'solution'))).toEqual([expect.stringContaining('memcached')])
  })
})
