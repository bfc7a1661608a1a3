import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { withInputs } from '../../src/grading/gradebook/inputs.ts'
import { packSubmission } from '../../src/grading/submission/seal.ts'
import { honest, newKey } from '../grading/handed-in.ts'
import { writeZip } from '../grading/zip.ts'
import { folderWith } from '../support/folder.ts'
import { quorate } from '../support/program.ts'

const samples = 'docs/samples/submissions'

it('regrade and gradebook give the same points, with the exceptions', async () => {
  const folder = folderWith({
    'course.yaml':
      'extends: built-in\nid: openstack-ha\ntitle: HA\nlabs: [memcached]\ngrading: { timeZone: UTC, late: { due: 2020-01-01, perDay: 50 } }',
    'a.yaml':
      '- { student: s1, lab: memcached, due: 2099-01-01, reason: ill }\n- { student: s2, lab: memcached, credit: 18.5, reason: shown }'
  })
  const run = async (command: string) =>
    JSON.parse(
      (
        await quorate([command, samples, '--course', folder, '--adjustments', join(folder, 'a.yaml'), '--json'], {
          QUORATE_HOME: folderWith({})
        })
      ).stdout
    )
  const credits = [{ credit: 9 }, { credit: 18.5 }]
  expect((await run('gradebook')).students).toMatchObject(credits)
  expect((await run('regrade')).submissions).toMatchObject(credits.map((grade) => ({ grade })))
})

it('regrade --verbose shows the evidence and the files of a submission', async () => {
  const { stdout } = await quorate(['regrade', samples, '--verbose'], { QUORATE_HOME: folderWith({}) })
  expect(stdout).toMatch(/Evidence of the checks.*needed.*: \/etc\/memcached.conf\n {2}\| /s)
})

it('regrade shows the remarks of the second look as plain text', async () => {
  const remark = {
    id: 'abcde',
    kind: 'added',
    nodes: ['controller2'],
    place: '/etc/a\u001b[2J\n.conf',
    line: 'x = 1'
  } as const
  const file = join(folderWith({}), 's.quorate')
  writeFileSync(file, packSubmission({ ...(await honest('s')), secondLook: { memcached: [remark] } }, newKey()))
  const run = async (...more: string[]) =>
    (await quorate(['regrade', file, ...more], { QUORATE_HOME: folderWith({}) })).stdout
  expect(await run()).toMatch(/memcached\nA remark.*\nabcde {2}\/etc\/a \.conf, added on controller2\n +x = 1/)
  expect(JSON.parse(await run('--json')).submissions[0].secondLook).toEqual({ memcached: [remark] })
})

it("gradebook turns a platform's ZIP into one with feedback, and only notes the exception of a student who has left", async () => {
  const folder = folderWith({ 'a.yaml': '- { student: gone, lab: ntp, excused: true, reason: ill }' })
  const input = await writeZip(join(folder, 'in.zip'), [
    ['sample_7_8_s2.quorate', readFileSync(`${samples}/s2.quorate`)]
  ])
  const [output, page] = [join(folder, 'out.zip'), join(folder, 'class.html')]
  const { stderr } = await quorate(
    [
      'gradebook',
      input,
      '--lab',
      'memcached',
      '--feedback',
      output,
      '--html',
      page,
      '--adjustments',
      join(folder, 'a.yaml')
    ],
    { QUORATE_HOME: folderWith({}) }
  )
  expect(stderr).toContain('line 1: note: «gone»')
  expect(String(await withInputs([output], [], ({ read }) => read(`${output}/sample_7_8_feedback.html`)))).toMatch(
    /6 of 32 points.*Lost points.*127\.0\.0\.1.*You have not begun the task.*What to do next.*>quorate read memcached --page .*>quorate submit memcached</s
  )
  expect(readFileSync(page, 'utf8')).toMatch(/^[^‹]*href="out\/sample_7_8_feedback.html"[^‹]*$/)
})

it('gradebook writes no table if it can read no file', async () => {
  const folder = folderWith({ 's1.quorate': 'damaged' })
  const { stderr } = await quorate(['gradebook', folder, '--out', join(folder, 'class.csv')], {
    QUORATE_HOME: folderWith({})
  })
  expect(stderr).toContain('nothing was written')
  expect(existsSync(join(folder, 'class.csv'))).toBe(false)
})

it('regrade writes the labs of one file for Gradescope', async () => {
  const { stdout } = await quorate(['regrade', `${samples}/s1.quorate`, '--format', 'gradescope'], {
    QUORATE_HOME: folderWith({})
  })
  expect(JSON.parse(stdout)).toMatchObject({ score: 9, output: '9 of 32 points' })
})

it('lint and gradebook print the line that settles an edit for the whole class, and both take it', {
  timeout: 180_000
}, async () => {
  const course = folderWith({})
  cpSync('test/fixtures/courses/edited', course, { recursive: true })
  const lab = join(course, '01-locks', 'lab.yaml')
  writeFileSync(lab, readFileSync(lab, 'utf8').replace('grep -c started', 'grep -c -w started'))
  const files = 'test/fixtures/submissions'
  const run = (...args: string[]) => quorate(args, { QUORATE_HOME: folderWith({}) })
  const remark = /^2 files: held back: .* locks\.members .*\n(- \{ keep: .*)$/m
  const linted = await run('lint', course, '--submissions', files)
  expect(linted).toMatchObject({ code: 1, stdout: expect.stringMatching(remark) })
  const held = await run('gradebook', files, '--course', course)
  expect(held).toMatchObject({ code: 1, stderr: expect.stringMatching(remark) })

  const line = remark.exec(linted.stdout)?.[1]?.replace('""', 'stricter') ?? ''
  const adjustments = ['--adjustments', join(folderWith({ 'a.yaml': line }), 'a.yaml')]
  expect(await run('lint', course, '--submissions', files, ...adjustments)).toMatchObject({ code: 0 })
  const settled = await run('gradebook', files, '--course', course, ...adjustments, '--json')
  expect(JSON.parse(settled.stdout).students).toMatchObject(Array(2).fill({ standing: 'graded', credit: 11.4 }))
})

describe('the feedback of gradebook', () => {
  const [s1, s2] = [readFileSync(`${samples}/s1.quorate`), readFileSync(`${samples}/s2.quorate`)]
  const pdf = Buffer.from('%PDF')
  const grade = async (...downloads: [string, Buffer][][]) => {
    const folder = folderWith({ 'roster.csv': 'student,name\ns1,Sample One\ns2,Sample Two\ns3,Sample Three\ns4,' })
    const inputs = await Promise.all(downloads.map((files, at) => writeZip(join(folder, `week${at + 1}.zip`), files)))
    const [zip, csv] = [join(folder, 'out.zip'), join(folder, 'class.csv')]
    const options = ['--lab', 'memcached', '--roster', join(folder, 'roster.csv'), '--feedback', zip, '--out', csv]
    const { stderr } = await quorate(['gradebook', ...inputs, ...options], { QUORATE_HOME: folderWith({}) })
    const pages = await withInputs([zip], [], ({ files, read }) =>
      Promise.all(files.map(async (file) => [file.slice(zip.length + 1), String(await read(file))] as const))
    )
    return { stderr, pages: new Map(pages), csv: readFileSync(csv, 'utf8') }
  }

  it('goes to nobody where two anonymous accounts have one id, and their files can be rejected singly', async () => {
    const { stderr, pages, csv } = await grade([
      ['Participant_11_assignsubmission_file/s1.quorate', s1],
      ['Participant_12_assignsubmission_file/s1.quorate', s1]
    ])
    expect([...pages.keys()].filter((name) => name.startsWith('Participant'))).toEqual([])
    expect(new Set(stderr.match(/reject: \w+/g)).size).toBe(2)
    expect(csv).toContain('s1,Sample One,,withheld,,9,32,,')
  })

  it('tells the sender of an unreadable file, whose row names it', async () => {
    const { pages, csv } = await grade([
      ['onesample_1_11_s1.quorate', s1],
      ['onesample_1_12_notes.pdf', pdf],
      ['threesample_3_13_work.pdf', pdf],
      ['anon_Ab3xZ_14_s4-memcached.pdf', pdf],
      ['stranger_5_15_work.pdf', pdf]
    ])
    const told = [...pages].flatMap(([name, page]) => (page.includes('could not be read') ? name : []))
    expect(told).toEqual(['threesample_3_13', 'anon_Ab3xZ_14', 'stranger_5_15'].map((name) => `${name}_feedback.html`))
    expect(csv).toMatch(/^s3,.*missing,.*work\.pdf.*Not graded.*\r\ns4,.*missing,.*memcached\.pdf/m)
  })

  it('names the students that one upload does not reach', async () => {
    const weeks = await grade([['a_1_11_s1.quorate', s1]], [['b_2_22_s2.quorate', s2]])
    expect(weeks.stderr).toMatch(/week1\.zip, and also in that of \S+week2\.zip.*: s2\n.*Rename it/)
    expect((await grade([['s1.quorate', s1]])).stderr).toContain('No page has a name')
  })
})
