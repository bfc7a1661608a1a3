import { readFile, truncate, writeFile } from 'node:fs/promises'
import { join, posix } from 'node:path'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { withInputs } from '../../src/grading/gradebook/inputs.ts'
import { findUpload, isOfPlatform } from '../../src/grading/platforms/uploads.ts'
import { maxBytes } from '../../src/grading/submission/seal.ts'
import { folderWith } from '../support/folder.ts'
import { writeZip } from './zip.ts'

const zipOf = (...entries: (readonly [string, Buffer | string])[]) => writeZip(join(folderWith({}), 'all.zip'), entries)

const contentsOf = (path: string) =>
  withInputs([path], [], ({ files, read }) =>
    Promise.all(
      files.map(async (file) => {
        const content = await read(file)
        return [file.slice(path.length + 1), Buffer.isBuffer(content) ? content.toString() : content]
      })
    )
  )

describe('the archive of a platform', () => {
  it('gives each file of a student, also two of the same name, and none of its own', async () => {
    const path = await zipOf(
      ['学生/a', '1'],
      ['学生/a', '2'],
      ['index.html', ''],
      ['__MACOSX/a', ''],
      ['b/.DS_Store', '']
    )
    expect(await contentsOf(path)).toEqual([
      ['学生/a', '1'],
      ['学生/a (1)', '2']
    ])
  })

  it('loses only the entry that is too big, whether or not it states its size', async () => {
    const path = await zipOf(['big', Buffer.alloc(maxBytes + 1)], ['small', 'fine'])
    expect(await contentsOf(path)).toMatchObject([
      ['big', { why: 'too-big' }],
      ['small', 'fine']
    ])
    const bytes = await readFile(path)
    const statedSize = bytes.indexOf('PK\x01\x02') + 24
    bytes.writeUInt32LE(10, statedSize)
    await writeFile(path, bytes)
    expect(await contentsOf(path)).toMatchObject([
      ['big', { why: 'unreadable' }],
      ['small', 'fine']
    ])
  })

  it('is refused if it has too many entries, or is cut off', async () => {
    const path = await zipOf(['a', 'text'])
    const bytes = await readFile(path)
    const statedCount = bytes.indexOf('PK\x05\x06') + 10
    bytes.writeUInt16LE(10_001, statedCount)
    await writeFile(path, bytes)
    await expect(contentsOf(path)).rejects.toMatchObject({ code: 'archive-too-big' })
    await truncate(path, 50)
    await expect(contentsOf(path)).rejects.toMatchObject({ code: 'archive-unreadable' })
  })
})

it.each([
  ['sample_LATE_41_907_s1.quorate', true],
  ['sample_late_41_907_s1.quorate', true],
  ['LATE_anon_4b3xZ_907_s1.quorate', true],
  ['late_41_907_s1.quorate', false],
  ['sample_41_907_LATE_1_2_s1.quorate', false]
])('the mark of Canvas for a late upload in %s is %s', (entry, isLate) => {
  expect(findUpload(`all.zip/${entry}`)?.isLate).toBe(isLate)
})

describe('the name of a feedback page', () => {
  it.each([
    ['sample_LATE_41_907_s1_2_3.quorate', 'sample_LATE_41_907_feedback'],
    ['sample2_41_907_s1.quorate', 'sample2_41_907_feedback'],
    ['_41_907_s1.quorate', '_41_907_feedback'],
    ['sample_41_907_x_5_assignsubmission_file', 'sample_41_907_feedback'],
    ['Sample 1_88_assignsubmission_file/a_1_2_.quorate', 'Sample 1_88_assignsubmission_file_feedback'],
    ['Sample 1_88_assignsubmission_file_s1.quorate', 'Sample 1_88_assignsubmission_file_feedback'],
    ['12-34 - Sample 1 - Mar 1, 2027 905 PM/s1.quorate', '12-34 - Sample 1 - Mar 1, 2027 905 PM/feedback'],
    ['12-34 - Sample 1 - 2027年3月1日 905 - s1.quorate', '12-34 - Sample 1 - 2027年3月1日 905 - s1.quorate_feedback'],
    ['anon_Ab3xZ_907_12_3_s1.quorate', 'anon_Ab3xZ_907_feedback'],
    ['LATE_anon_4b3xZ_907_s1.quorate', 'LATE_anon_4b3xZ_907_feedback'],
    ['2026-27 - Cloud/sample_41_907_s1.quorate', 'sample_41_907_feedback'],
    ['2026-27 - Cloud - Week 3/s1.quorate', undefined],
    ['s1-galera.quorate', undefined]
  ])('for %s is %s', (entry, name) => {
    expect(findUpload(`all.zip/${entry}`)?.feedback).toBe(name)
  })

  it.each([
    '2026-27 - Cloud - 2027-03-01/all.zip',
    '2026-27 - Cloud - 2027-03-01.zip',
    '2026-27 - Cloud - 2027-03-01/week'
  ])("does not depend on the instructor's own path %s", (download) => {
    expect(findUpload(`${download}/sample_41_907_s1.quorate`)).toMatchObject({ download, account: '41' })
  })

  it('never leaves its folder', async () => {
    const piece = fc.constantFrom('..', '/', '\\', 'C:', '\0', '1-2 - ', '_1_2_', '_1_assignsubmission_file', 'a')
    await fc.assert(
      fc.property(fc.array(piece), (pieces) => {
        expect(posix.resolve('/out', findUpload(pieces.join(''))?.feedback ?? 'none')).toMatch(/^\/out\/[^\\:\0]+$/)
      }),
      { seed: 1, numRuns: 500 }
    )
  })
})

it.each([
  ['unpacked/index.html', true],
  ['sample_41_text.html', true],
  ['sample_LATE_41_link.html', true],
  ['anon_Ab3xZ_text.html', true],
  ['sample_41_907_text.html', false],
  ['Sample 1_88_assignsubmission_file/index.html', false]
])("%s is a platform's own file: %s", (file, isOwn) => {
  expect(isOfPlatform(file)).toBe(isOwn)
})
