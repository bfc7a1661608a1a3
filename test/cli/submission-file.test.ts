import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import type { Counts } from '../../src/grading/gradebook/counted.ts'
import { writeSubmissionFile } from '../../src/grading/hand-in/submission-file.ts'
import { loadSigningKey } from '../../src/grading/submission/key.ts'
import { type OpenedSubmission, packSubmission, unpackSubmission } from '../../src/grading/submission/seal.ts'
import { makeSubmissionFileName } from '../../src/grading/submission/student.ts'
import { en } from '../../src/i18n/en/index.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { folderWith } from '../support/folder.ts'

it('a submission keeps every earlier file of its name, and warns where that has more points and the newest counts', async () => {
  const folder = folderWith({ 'work.quorate': 'notes' })
  const key = await loadSigningKey(locateHome({ QUORATE_HOME: folder }))
  const { submission } = unpackSubmission(
    readFileSync('test/fixtures/released/submission-0.9.0.quorate')
  ) as OpenedSubmission
  const withCredit = (credit: number) =>
    packSubmission({ ...submission, claimed: { ...submission.claimed, credit } }, key)
  const write = (credit: number, counts?: Counts) =>
    writeSubmissionFile(join(folder, 'work.quorate'), withCredit(credit), en, counts)
  expect(await write(31, 'newest')).toHaveLength(1)
  expect((await write(2, 'newest'))[1]).toContain('work.earlier-2.quorate has more points for the same labs (31)')
  const files = ['work.earlier-1', 'work.earlier-2', 'work'].map((name) =>
    readFileSync(join(folder, `${name}.quorate`))
  )
  expect(files).toEqual([Buffer.from('notes'), withCredit(31), withCredit(2)])
  expect((await write(1, 'newest'))[1]).toContain('the newer file counts')
  expect(await write(0.5, 'best')).toHaveLength(1)
  expect(await write(0)).toHaveLength(1)
})

it('the default name of a submission is never a path or an option', () => {
  expect(['s123', '../a b', '-x', '王芳'].map((id) => makeSubmissionFileName(id, ['galera']))).toEqual(
    ['s123', '_a_b', '_x', '王芳'].map((id) => `${id}-galera.quorate`)
  )
})
