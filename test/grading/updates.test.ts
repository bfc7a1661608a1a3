// An update of Quorate changes the built-in labs. These files were handed in with earlier versions.

import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { version } from '../../src/base/version.ts'
import type { CourseLab } from '../../src/course/course.ts'
import { copyCourse } from '../../src/course/load/copy.ts'
import { getWeight } from '../../src/grading/finding.ts'
import { readSubmission } from '../../src/grading/gradebook/intake.ts'
import { loadGradingContext } from '../../src/grading/scoring/grading-context.ts'
import { type GradingContext, regradeSubmission } from '../../src/grading/scoring/regrade.ts'
import { en } from '../../src/i18n/en/index.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { folderWith } from '../support/folder.ts'

const load = (folder: string) => loadGradingContext(locateHome({ QUORATE_HOME: '/nonexistent' }), folder, en, 'en')
const builtIn = await load('labs')
const homework = 'released/submission-0.7.0'

const gradeWith = async (grading: GradingContext, name: string, quorate?: string) => {
  const read = readSubmission(`test/fixtures/${name}.quorate`) ?? expect.unreachable()
  const opened = { submission: { ...read, quorate: quorate ?? read.quorate }, key: 'key', isSigned: true }
  const { grade, findings } = await regradeSubmission(opened, { ...grading, digest: 'other', now: Date.UTC(2100, 0) })
  return {
    credit: grade.credit,
    held: findings.filter((finding) => getWeight(finding) !== 'note'),
    updated: findings.flatMap((finding) => (finding.code === 'updated' ? finding.items : []))
  }
}

/** As if the built-in labs of this Quorate had a new command in one check, and one more check. */
const afterUpdate = (grading: GradingContext): GradingContext => {
  const unasked = { expect: { 'command(true).exitCode': 0 } }
  const checksOf = ({ id, checks }: CourseLab) =>
    checks.flatMap((check) =>
      id === 'memcached' && check.id === 'running'
        ? [
            { ...check, ...unasked },
            { ...check, ...unasked, id: 'new' }
          ]
        : check
    )
  const labs = grading.course.labs.map((lab) => ({ ...lab, checks: checksOf(lab) }))
  return { ...grading, course: { ...grading.course, labs } }
}

const courseWith = (more = ''): string =>
  folderWith({
    'course.yaml': `extends: built-in\nid: openstack-ha\ntitle: Own\nlabs: [ntp, memcached]\n${more}`
  })

const editLab = (folder: string, lab: string, from: string, to: string): string => {
  cpSync(join('labs', lab), join(folder, lab), { recursive: true })
  const file = join(folder, lab, 'checks.yaml')
  writeFileSync(file, readFileSync(file, 'utf8').replace(from, to))
  return folder
}

describe('a change of the built-in labs', () => {
  const settled = { credit: 26, held: [], updated: ['memcached.running', 'memcached.new'] }

  it('holds back no file of 0.1.0 whose other labs were never checked', async () => {
    expect(await gradeWith(builtIn, 'released/submission-1-unchecked')).toMatchObject({ credit: 31, held: [] })
  })

  it('keeps the points of an older file, with a note', async () => {
    expect(await gradeWith(afterUpdate(builtIn), homework)).toEqual(settled)
  })

  it('does so in a course whose instructor has edited another lab', async () => {
    const folder = editLab(courseWith(), '03-ntp', '\n', '\n# Mine\n')
    expect(await gradeWith(afterUpdate(await load(folder)), homework)).toEqual(settled)
  })

  it('does so in the copy of the course that a class has', async () => {
    const copy = join(folderWith({}), 'copy')
    await copyCourse(courseWith(), copy)
    expect(await gradeWith(afterUpdate(await load(copy)), homework)).toEqual(settled)
  })

  it('does so in an exam', async () => {
    const grading = afterUpdate(await load('test/fixtures/courses/with-exam'))
    expect(await gradeWith(grading, 'released/exam-0.8.0', '0.7.1')).toEqual({
      credit: 7,
      held: [],
      updated: ['midterm.memcached-running', 'midterm.memcached-new']
    })
  })
})

describe('an older file is still held back', () => {
  it("by the instructor's edit of a built-in lab", async () => {
    const folder = editLab(courseWith(), '04-memcached', 'memcached.port: 11211', 'port(11211).listening: true')
    expect(await gradeWith(await load(folder), homework)).toMatchObject({ held: [{ item: 'memcached.port' }] })
  })

  it("by the instructor's own values of a variable", async () => {
    const folder = courseWith('variables: { memcachedMemory: { kind: choice, of: [512, 640] } }')
    const { held } = await gradeWith(await load(folder), homework)
    expect(held).toContainEqual(expect.objectContaining({ item: 'memcached.memory', why: 'uncertain' }))
  })

  it('by a lab that the instructor has added to its exam', async () => {
    const written = readFileSync('test/fixtures/courses/with-exam/course.yaml', 'utf8')
    const folder = folderWith({ 'course.yaml': written.replaceAll('[memcached]', '[ntp, memcached]') })
    const { held } = await gradeWith(await load(folder), 'released/exam-0.8.0', '0.7.1')
    expect(held).toContainEqual(expect.objectContaining({ item: 'midterm.ntp-running', why: 'added' }))
  })
})

it('a file of this version is held back, because only its learner can have edited a built-in lab', async () => {
  expect(await gradeWith(afterUpdate(builtIn), 'released/submission-0.8.0', version)).toMatchObject({
    held: [{ item: 'memcached.running' }, { item: 'memcached.new' }]
  })
})
