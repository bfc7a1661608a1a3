import { chmodSync, globSync, readFileSync, statSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, expect, it } from 'vitest'
import { writeOut } from '../../src/base/files/out-file.ts'
import { keepCourse } from '../../src/class/course.ts'
import { loadCourse } from '../../src/course/load/loader.ts'
import { writeSubmissionFile } from '../../src/grading/hand-in/submission-file.ts'
import { en } from '../../src/i18n/en/index.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { folderWith } from '../support/folder.ts'
import { quorate } from '../support/program.ts'

beforeAll(() => {
  const ownUmask = process.umask(0o022)
  return () => process.umask(ownUmask)
})

const modeOf = (path: string): string => (statSync(path).mode & 0o777).toString(8)

/** The different modes of all files and folders below a folder. */
const modesBelow = (folder: string): readonly string[] =>
  [...new Set(globSync(join(folder, '**', '*')).map(modeOf))].sort()

it('only the owner can read the tables, the pages and the feedback of a gradebook, and a new home', async () => {
  const folder = folderWith({ 'class.csv': 'an earlier table' })
  const at = (name: string): string => join(folder, name)
  const outputs = ['--out', at('class.csv'), '--html', at('class.html'), '--moodle', at('moodle.csv')]
  for (const feedback of ['feedback', 'feedback.zip'])
    await quorate(['gradebook', 'docs/samples/submissions', ...outputs, '--feedback', at(feedback)], {
      QUORATE_HOME: at('home'),
      QUORATE_COURSE_CACHE: ''
    })
  expect(['class.csv', 'feedback.zip', 'feedback', 'home'].map(at).map(modeOf)).toEqual(['600', '600', '700', '700'])
  expect(modesBelow(folder)).toEqual(['600', '700'])
})

it("the instructor's edition is private, and a web server can read the learners' site and a lesson's page", async () => {
  const [secret, published, QUORATE_HOME] = [folderWith({}), folderWith({}), folderWith({})]
  await quorate(['read', '--all', '--answers', '--html', join(secret, 'site')], { QUORATE_HOME })
  await quorate(['read', '--all', '--html', join(published, 'site')], { QUORATE_HOME })
  await quorate(['read', 'ntp', '--html', join(published, 'ntp.html')], { QUORATE_HOME })
  expect([modesBelow(secret), modesBelow(published)]).toEqual([
    ['600', '700'],
    ['644', '755']
  ])
  expect(modeOf(join(published, 'ntp.html'))).toBe('644')
})

it("a class's copy of its course is private", async () => {
  const QUORATE_HOME = folderWith({})
  const folder = folderWith({ 'course.yaml': 'extends: built-in\nid: own\ntitle: Own\nlabs: [concepts]\n' })
  await keepCourse(locateHome({ QUORATE_HOME }), await loadCourse(folder))
  expect(modesBelow(QUORATE_HOME)).toEqual(['600', '700'])
})

it("a submission and the file that it replaces become private, and the user's own folder keeps its mode", async () => {
  const folder = folderWith({ 'work.quorate': 'earlier' })
  chmodSync(folder, 0o755)
  await writeSubmissionFile(join(folder, 'work.quorate'), Buffer.from('later'), en, undefined)
  expect([modeOf(folder), modesBelow(folder)]).toEqual(['755', ['600']])
})

it('an output that is written through a link becomes private, and a mistyped folder is not created', async () => {
  const folder = folderWith({ 'table.csv': 'earlier' })
  symlinkSync('table.csv', join(folder, 'link.csv'))
  await writeOut(join(folder, 'link.csv'), 'later')
  expect([readFileSync(join(folder, 'table.csv'), 'utf8'), modesBelow(folder)]).toEqual(['later', ['600']])
  await expect(writeOut(join(folder, 'mistyped', 'table.csv'), '')).rejects.toMatchObject({ code: 'file-unwritable' })
})
