import { appendFileSync, cpSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { folderWith } from '../support/folder.ts'
import { quorate } from '../support/program.ts'

it("a lab's deadline stands beside it, in the learner's time zone", async () => {
  const course = folderWith({})
  cpSync('test/fixtures/courses/experiments', course, { recursive: true })
  const late = '{ due: 2027-01-01T00:00:00Z, labs: { heals: 2027-03-01T23:59:00+01:00 }, perDay: 10 }'
  appendFileSync(join(course, 'course.yaml'), `grading: { late: ${late} }\n`)
  const { stdout } = await quorate(['--course', course, 'labs'], { QUORATE_HOME: folderWith({}), TZ: 'Asia/Shanghai' })
  expect(stdout).toMatch(/heals .* due Mar 2, 06:59 GMT\+8/)
})
