import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { stringify } from 'yaml'
import { lintCourse } from '../../src/checks/judge/lint.ts'
import { computeCourseDigest, loadCourse } from '../../src/course/load/loader.ts'
import { isWarning } from '../../src/course/load/problem.ts'
import { en } from '../../src/i18n/en/index.ts'
import { folderWith } from '../support/folder.ts'

const script = 'nginx -t\necho {{vip}}\n'
const lab = { id: 'web', title: 'Web', summary: 'Web', minutes: 5, points: 3, tasks: [{ id: 'serve', title: 'Serve' }] }
const common = { task: 'serve', title: 'It works', why: 'It must.', points: 1 }

const listsWith = (run: unknown) => ({
  checks: [
    { id: 'valid', ...common, tier: 'service', run, expect: { 'run.exitCode': 0 } },
    { id: 'tried', ...common, tier: 'experiment', experiment: [{ says: 'It runs', run, undo: run }] }
  ],
  quiz: [{ id: 'nodes', kind: 'number', question: 'How many?', answer: 3, explain: 'Count.', points: 1 }],
  mistakes: [{ name: 'off', on: ['controller1'], fails: ['tried'], undo: run }]
})

const inFiles: Record<string, string> = {
  'lab.yaml': stringify(lab),
  'scripts/test.sh': script,
  ...Object.fromEntries(
    Object.entries(listsWith({ file: 'scripts/test.sh' })).map(([key, list]) => [
      `${key}.yaml`,
      stringify(list, { aliasDuplicateObjects: false })
    ])
  )
}

const courseWith = (files: Record<string, string>) =>
  folderWith({
    'course.yaml': stringify({ id: 'web', title: 'Web', languages: ['en'], labs: ['web'] }),
    '01-web/lesson.en.md': '# Web\n\n## Serve {#serve}\n',
    '01-web/solution/01-serve.sh': 'true',
    '01-web/mistakes/off.sh': 'true',
    ...Object.fromEntries(Object.entries(files).map(([name, text]) => [`01-web/${name}`, text]))
  })

const load = async (files: Record<string, string>) => ({ ...(await loadCourse(courseWith(files))).labs[0], folder: '' })

const errorsOf = async (files: Record<string, string>) =>
  (await lintCourse(courseWith(files))).flatMap((one) =>
    isWarning(one) ? [] : en.course.problem(one).replace(/.*?01-web\//, '')
  )

describe('a lab with its lists and scripts in files of their own', () => {
  it('is the same lab as in one file', async () => {
    expect(await load(inFiles)).toEqual(await load({ 'lab.yaml': stringify({ ...lab, ...listsWith(script) }) }))
    expect(await errorsOf(inFiles)).toEqual([])
  })

  it('takes a script that was saved on Windows', async () => {
    expect(await load({ ...inFiles, 'scripts/test.sh': `\ufeff${script.replaceAll('\n', '\r\n')}` })).toEqual(
      await load(inFiles)
    )
  })

  it.each([
    ['checks.yaml', 'task: serve', 'task: serv', /^checks\.yaml:2:9: There is no task «serv»/],
    ['quiz.yaml', 'explain:', 'explian:', /^quiz\.yaml:5:3: .*explian/],
    ['mistakes.yaml', 'name: off', 'name: [', /^mistakes\.yaml:\d+:\d+: /],
    [
      'checks.yaml',
      'test.sh',
      'tset.sh',
      /^checks\.yaml:8:5: There is no script file «scripts\/tset\.sh».*scripts\/test\.sh/
    ],
    ['checks.yaml', 'scripts/test.sh', '../course.yaml', /There is no script file/],
    ['checks.yaml', 'file:', 'path:', /^checks\.yaml:8:5: .*file: scripts\/NAME\.sh/],
    ['scripts/test.sh', 'vip', 'vpi', /There is no variable «vpi»/],
    ['lab.yaml', 'tasks:', 'quiz: []\ntasks:', /^quiz\.yaml: lab\.yaml has «quiz», too/]
  ])('has its mistake named where %s has, in place of «%s», «%s»', async (file, from, to, message) => {
    expect(await errorsOf({ ...inFiles, [file]: inFiles[file]?.replace(from, to) ?? '' })).toContainEqual(
      expect.stringMatching(message)
    )
  })

  it('has no script that nothing names', async () => {
    expect(await errorsOf({ ...inFiles, 'scripts/old.sh': 'true' })).toEqual([
      expect.stringMatching(/^scripts\/old\.sh: No /)
    ])
  })

  it.each([
    ['scripts/test.sh', 'true'],
    ['quiz.yaml', '# None yet.']
  ])('is read again, and is another version, after a change of %s', async (file, text) => {
    const [folder, cache] = [courseWith(inFiles), { folder: folderWith({}), version: '1' }]
    const [course, digest] = [await loadCourse(folder, cache), await computeCourseDigest(folder)]
    writeFileSync(join(folder, '01-web', file), text)
    expect(await loadCourse(folder, cache)).not.toEqual(course)
    expect(await computeCourseDigest(folder)).not.toBe(digest)
  })
})
