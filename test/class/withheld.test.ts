import { globSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { prepareCourseForDesks } from '../../src/class/exam/withheld.ts'
import { listGradedParts } from '../../src/course/grading/parts.ts'
import { loadCourse } from '../../src/course/load/loader.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { copyFirstLabs } from '../course/first-labs.ts'
import { courseWith, linkLabs, openExam } from '../course/with-grading.ts'
import { folderWith } from '../support/folder.ts'

const forDesks = async (grading: string, copy = copyFirstLabs) => {
  const course = await loadCourse(courseWith(grading, copy))
  const folder = await prepareCourseForDesks(locateHome({ QUORATE_HOME: folderWith({}) }), course)
  return { course, folder, onDesks: await loadCourse(folder) }
}

describe('the course on desks', () => {
  it('lacks the parts that need a lab which is not taught, and keeps the points and dates of its exam', async () => {
    const late = 'late: { due: 2090-01-01T00:00Z, perDay: 10, labs: { keystone: 2090-02-01T00:00Z } }'
    const grading = openExam('haproxy', 'taught: false').replace(
      '{',
      `{ weights: { midterm: 2, keystone: 2 }, ${late},`
    )
    const { course, onDesks } = await forDesks(grading, linkLabs)
    const ids = onDesks.parts.map(({ id }) => id)
    expect(['galera', 'stuck-messages', 'haproxy', 'keystone', 'api-trouble'].map((id) => ids.includes(id))).toEqual([
      true,
      true,
      false,
      false,
      false
    ])
    const { points, opens, due } = course.parts.at(-1)!
    expect(onDesks.parts.at(-1)).toMatchObject({ id: 'midterm', points, opens, due })
  })

  it('is the whole course where the labs of all exams are taught', async () => {
    const { course, folder } = await forDesks(openExam('memcached'))
    expect(folder).toBe(course.folder)
  })

  it('lacks a lab that is not taught', async () => {
    const grading = openExam('galera', 'taught: false')
    expect(globSync(join((await forDesks(grading)).folder, '*galera'))).toEqual([])
  })

  it('has no lab of an old open-book exam, also if the course has no other lab', async () => {
    const folder = folderWith({
      'course.yaml': 'extends: built-in\nid: c\ntitle: C\nlabs: [ntp]\ngrading: { exam: { labs: [ntp], minutes: 30 } }'
    })
    const forDesk = await prepareCourseForDesks(locateHome({ QUORATE_HOME: folderWith({}) }), await loadCourse(folder))
    expect(globSync(join(forDesk, '*ntp'))).toEqual([])
    expect(listGradedParts(await loadCourse(forDesk))).toMatchObject([{ id: 'exam', points: 38 }])
  })
})
