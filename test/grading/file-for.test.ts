import { join } from 'node:path'
import { expect, it } from 'vitest'
import { findSubmissionFiles } from '../../src/grading/submission/file-for.ts'
import { folderWith } from '../support/folder.ts'

it('a new submission replaces no file, and gets the number after the highest', async () => {
  const folder = folderWith({ 'ada.quorate': '', 'ada-3.quorate': 'damaged', 'adam.quorate': '' })
  const base = join(folder, 'ada')
  expect(await findSubmissionFiles(base)).toEqual({
    earlier: [`${base}-3.quorate`, `${base}.quorate`],
    next: `${base}-4.quorate`
  })
  expect(await findSubmissionFiles(join(folder, 'bo'))).toEqual({ earlier: [], next: join(folder, 'bo.quorate') })
})
