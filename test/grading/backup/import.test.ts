import { writeFileSync } from 'node:fs'
import { describe, expect, it, vi } from 'vitest'
import { readBackup } from '../../../src/grading/backup/file.ts'
import { finishImport, performImport, previewImport } from '../../../src/grading/backup/import.ts'
import { planImport } from '../../../src/grading/backup/plan.ts'
import { appendJournal, parseJournal, readJournal } from '../../../src/progress/journal/journal.ts'
import { type Home, locateHome } from '../../../src/progress/store/home.ts'
import { type ProgressFiles, readProgressFiles } from '../../../src/progress/store/progress-files.ts'
import { folderWith } from '../../support/folder.ts'
import { answer, examBegun, extend, hint, solved, start } from './journals.ts'

const power = vi.hoisted(() => ({ writesLeft: Infinity }))
vi.mock('write-file-atomic', async () => {
  const { writeFile } = await import('node:fs/promises')
  return {
    default: (path: string, text: string) =>
      power.writesLeft-- > 0 ? writeFile(path, text) : Promise.reject(new Error('killed'))
  }
})

const progress = (seed: string, journal: string, student = 'ada'): ProgressFiles => ({
  'learner.json': JSON.stringify({ version: 1, seed }),
  'student.json': JSON.stringify({ version: 1, id: student }),
  'journal.jsonl': journal
})
const homeWith = (files: ProgressFiles) => locateHome({ QUORATE_HOME: folderWith(files) })
const importInto = async (home: Home, files: ProgressFiles) => performImport(home, await previewImport(home, files))

const created = extend('', [5, { event: 'lab-created', id: '0123abcd', engine: 'lxd', prefix: '10.77' }])
const own = progress('own', extend(start, [1, answer('b')], [2, solved]))
const other = { ...progress('other', extend(created, [6, hint])), 'drills/recordings/a.json': '{}' }

describe('an import', () => {
  it('keeps the progress that it replaces in a file that can be imported', async () => {
    const kept = await importInto(homeWith(other), own)
    expect((await readBackup(kept ?? '')).files).toEqual(other)
  })

  it('writes a spare journal, from which an emptied journal is mended', async () => {
    const home = homeWith({})
    await importInto(home, own)
    writeFileSync(home.journal, '')
    await readJournal(home)
    expect((await readProgressFiles(home))['journal.jsonl']).toBe(own['journal.jsonl'])
  })

  it('leaves the old progress or the new one, at whichever write it is killed', async () => {
    const { after } = planImport(other, own)
    for (let [writes, isDone] = [0, false]; !isDone; writes += 1) {
      const home = homeWith(other)
      power.writesLeft = writes
      isDone = await importInto(home, own).then(
        () => true,
        () => false
      )
      power.writesLeft = Infinity
      await finishImport(home)
      // The first write keeps the old progress, and the second one decides.
      expect(await readProgressFiles(home)).toEqual(writes < 2 ? other : after)
    }
  })

  it('gives nothing back, also by way of a file with other values', async () => {
    const home = homeWith(own)
    for (const files of [other, progress('own', start)]) await importInto(home, files)
    expect(await readProgressFiles(home)).toMatchObject(own)
  })

  it('marks only the new lines as those of other controllers', async () => {
    const home = homeWith(progress('own', start))
    await importInto(home, own)
    expect((await readJournal(home)).map(({ isImported }) => isImported)).toEqual([undefined, true, true])
  })

  it('does not overwrite what was done while its question was open', async () => {
    const home = homeWith(progress('own', start))
    const plan = await previewImport(home, own)
    await appendJournal(home, hint)
    await expect(performImport(home, plan)).rejects.toThrow('import-outdated')
  })

  it('keeps new controllers, and continues the journal of the file with their creation', () => {
    const journal = planImport(other, own, '0123abcd').after['journal.jsonl'] ?? ''
    expect(journal).toContain(own['journal.jsonl'])
    expect(parseJournal(journal).brokenAt).toBeUndefined()
    expect(parseJournal(journal).lines.slice(3)).toMatchObject([{ event: 'lab-created' }])
  })

  it.each([
    ['import-other-student', progress('other', created, 'bo')],
    ['import-other-student', progress('own', start, 'bo')],
    ['import-other-values', progress('other', extend(created, [6, solved]))],
    ['import-other-values', progress('other', created.replace('2026', '2025'))],
    ['import-in-exam', progress('own', extend(start, [6, examBegun]))]
  ])('is refused with %s', (code, here) => {
    expect(() => planImport(here, own, '0123abcd')).toThrow(code)
  })
})
