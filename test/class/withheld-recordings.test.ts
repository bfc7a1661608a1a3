import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { prepareCourseForDesks } from '../../src/class/exam/withheld.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { withExam } from '../course/with-grading.ts'
import { folderWith } from '../support/folder.ts'
import { loadSharedCourse } from '../support/shared-course.ts'

it('the desks of an exam get no recordings, which hold the files of the solutions', async () => {
  const course = withExam(await loadSharedCourse('labs'), { labs: ['ovn'], taught: false })
  const folder = await prepareCourseForDesks(locateHome({ QUORATE_HOME: folderWith({}) }), course)
  expect(['course.yaml', 'recordings'].map((name) => existsSync(join(folder, name)))).toEqual([true, false])
})
