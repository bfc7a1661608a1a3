import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { packSubmission } from '../../src/grading/submission/seal.ts'
import { honest, journalOf, newKey } from '../grading/handed-in.ts'
import { folderWith } from '../support/folder.ts'
import { quorate } from '../support/program.ts'

const released = 'test/fixtures/released'

const gradebook = (...args: readonly string[]) => quorate(['gradebook', ...args], { QUORATE_HOME: folderWith({}) })

describe('the gradebook shows', () => {
  it('the mark of Canvas for a late upload in the row of the student, and changes no grade', async () => {
    const folder = folderWith({})
    cpSync('docs/samples/submissions/s1.quorate', join(folder, 'ann_LATE_41_907_s1.quorate'))
    cpSync('docs/samples/submissions/s2.quorate', join(folder, 'bo_42_908_s2.quorate'))
    const { code, stdout } = await gradebook(folder)
    expect([code, stdout]).toEqual([0, expect.stringMatching(/s1 +graded +9 of .*uploaded late\ns2(?!.*late)/)])
  })

  it('no grade if an output would overwrite the roster', async () => {
    const roster = join(folderWith({ 'r.csv': 'student\ns1\n' }), 'r.csv')
    const { code, stderr } = await gradebook('docs/samples/submissions', '--roster', roster, '--out', roster)
    expect([code, stderr]).toEqual([2, expect.stringContaining('--out would overwrite')])
    expect(readFileSync(roster, 'utf8')).toBe('student\ns1\n')
  })

  it('the uploads that a worksheet of Moodle marks as late', async () => {
    const rows = [
      'Identifier,Full name,Email address,Status,Grade,Maximum Grade',
      'Participant 1,Ann,s1,Submitted for grading - 2 hours 5 mins late,,100',
      'Participant 2,Bo,s2,Submitted for grading,,100'
    ]
    const worksheet = join(folderWith({ 'sheet.csv': rows.join('\n') }), 'sheet.csv')
    const { stdout } = await gradebook('docs/samples/submissions', '--moodle-worksheet', worksheet, '--json')
    expect(JSON.parse(stdout).notes).toEqual([expect.stringMatching(/upload of Ann as late: «.*2 hours 5 mins late»/)])
  })

  it('each grade that it has replaced, and keeps every earlier state of the table beside the submissions', async () => {
    const original = 'OrgDefinedId,HA Points Grade <Numeric MaxPoints:100>\n#s1,\n#s2,87.5\n'
    const folder = folderWith({ 't.csv': original })
    cpSync('docs/samples/submissions', folder, { recursive: true })
    const [table, first, second] = [
      join(folder, 't.csv'),
      join(folder, 't.earlier-1.csv'),
      join(folder, 't.earlier-2.csv')
    ]
    const args = [folder, '--lab', 'memcached', '--roster', table, '--brightspace', table, '--assignment', 'HA']
    expect((await gradebook(...args)).stdout).toContain('replaced the grade of s2 in «HA»: 87.5 is now 18.75')
    const edited = readFileSync(table, 'utf8').replace('28.13', '30').replace('18.75', '18.750')
    writeFileSync(table, edited)
    const { code, stdout } = await gradebook(...args, '--json')
    expect({ code, ...JSON.parse(stdout) }).toMatchObject({
      code: 0,
      copies: [{ file: table, copy: second }],
      replaced: [{ file: table, student: 's1', column: 'HA', before: '30', after: '28.13' }]
    })
    expect([first, second].map((copy) => readFileSync(copy, 'utf8'))).toEqual([original, edited])
  })

  it('a graded drill that was broken off in the row of the student', async () => {
    const drill = 'database-errors'
    const submission = await honest('s1', (bare) => ({
      ...bare,
      journal: journalOf([
        { event: 'lab-created', id: bare.lab.id, engine: 'lxd', prefix: bare.lab.prefix },
        { event: 'drill-begun', drill, run: 'first', isPractice: false },
        { event: 'drill-ended', drill, run: 'first', score: 0, digest: '' },
        { event: 'drill-begun', drill, run: 'second', isPractice: false }
      ])
    }))
    const file = join(folderWith({}), 's1.quorate')
    writeFileSync(file, packSubmission(submission, newKey()))
    expect((await gradebook(file)).stdout).toMatch(/s1 .*broken off: database-errors/)
  })
})

describe('a grade is held back, and one line gives all its points back, after the instructor has renamed', () => {
  /** The student's standing and points: first without adjustments, then with the line that the gradebook has suggested. */
  const settle = async (file: string, course: string, lab: string) => {
    const args = [join(released, file), '--course', course, '--lab', lab]
    const held = await gradebook(...args)
    const [line = ''] = /- \{ renamed: .*\}/.exec(held.stderr) ?? []
    const adjustments = join(folderWith({ 'a.yaml': line.replace('""', 'clearer') }), 'a.yaml')
    const settled = await gradebook(...args, '--adjustments', adjustments, '--json')
    return { codes: [held.code, settled.code], line, student: JSON.parse(settled.stdout).students[0] }
  }

  it('an exam', async () => {
    const written = readFileSync('test/fixtures/courses/with-exam/course.yaml', 'utf8')
    const course = folderWith({ 'course.yaml': written.replace('midterm', 'spring') })
    expect(await settle('exam-0.8.0.quorate', course, 'spring')).toMatchObject({
      codes: [1, 0],
      line: '- { renamed: midterm, to: spring, reason: "" }',
      student: { standing: 'graded', credit: 7 }
    })
  })

  it('a drill', async () => {
    const labs = '[concepts, lab-tour, ntp, memcached, galera, rabbitmq, pacemaker, haproxy]'
    const course = folderWith({
      'course.yaml': `extends: built-in\nid: openstack-ha\ntitle: HA\nlabs: ${labs}\ndrills: [mine]\n`
    })
    cpSync('labs/drills/stuck-messages', join(course, 'drills', 'mine'), { recursive: true })
    const file = join(course, 'drills', 'mine', 'drill.yaml')
    writeFileSync(file, readFileSync(file, 'utf8').replace('id: stuck-messages', 'id: mine'))
    expect(await settle('submission-0.8.0.quorate', course, 'drills')).toMatchObject({
      codes: [1, 0],
      line: '- { renamed: drills.stuck-messages, to: drills.mine, reason: "" }',
      student: { standing: 'graded', credit: 10 }
    })
  })
})
