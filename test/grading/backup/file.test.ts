import { globSync, readFileSync } from 'node:fs'
import { gunzipSync, gzipSync } from 'node:zlib'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { packBackup, readBackup, unpackBackup } from '../../../src/grading/backup/file.ts'
import { planImport } from '../../../src/grading/backup/plan.ts'
import { parseJournal } from '../../../src/progress/journal/journal.ts'
import { identifyLine } from '../../../src/progress/journal/journal-line.ts'
import { upgradeJournal } from '../../../src/progress/journal/upgrade-journal.ts'
import { start } from './journals.ts'

const files = { 'learner.json': '{"version":1,"seed":"s"}', 'journal.jsonl': start }
const packed = packBackup(files)
const submission = readFileSync('test/fixtures/released/submission-1.quorate')
const edit = (file: Buffer, from: string, to: string) => gzipSync(gunzipSync(file).toString().replace(from, to))

describe('the file of an import', () => {
  const released = globSync('test/fixtures/released/*.quorate*')
  const withOldLines = released.filter((path) => /0\.9\.0|0\.8\.0|-1\b/.test(path))

  it.each(withOldLines)("can be %s, whose old lines arrive in today's form", async (path) => {
    const backup = await readBackup(path)
    const before = parseJournal(backup.files['journal.jsonl'] ?? '')
    const after = parseJournal(planImport({}, backup.files).after['journal.jsonl'] ?? '')
    expect(after.lines.some(({ event }) => event === 'challenge-begun')).toBe(path.includes('0.9.0'))
    expect(after.lines.map(identifyLine)).toEqual(upgradeJournal(before.lines).map(identifyLine))
    expect(after.brokenAt).toBeUndefined()
  })

  it.each(released.filter((path) => !withOldLines.includes(path)))(
    'can be %s, whose journal arrives unchanged',
    async (path) => {
      const backup = await readBackup(path)
      expect(backup.files['journal.jsonl']).toContain('lab-created')
      expect(planImport({}, backup.files).after['journal.jsonl']).toBe(backup.files['journal.jsonl'])
    }
  )

  it.each([
    ['nothing in it', 'foreign', () => Buffer.alloc(0)],
    ['other compressed data', 'foreign', () => gzipSync('{}\n')],
    ['a page of feedback', 'page', () => Buffer.from('<!doctype html>\n<html lang="en">')],
    ['its end missing', 'damaged', () => packed.subarray(0, -3)],
    ['no seed', 'damaged', () => packBackup({ 'journal.jsonl': start })],
    ['a wrong key', 'damaged', () => packBackup({ ...files, 'signing-key.json': '{"version":1,"ed25519":"x"}' })],
    ['a wrong journal', 'damaged', () => packBackup({ ...files, 'journal.jsonl': '{}\n' })],
    ['a path outside of the home', 'damaged', () => packBackup({ ...files, 'drills/recordings/../../../a.json': '' })],
    ['the record of a lab', 'damaged', () => packBackup({ ...files, 'lab.json': '{}' })],
    ['an edited submission', 'damaged', () => edit(submission, '"student":"', '"student":"x')],
    ['a later version', 'newer', () => edit(packed, '"version":1', '"version":2')],
    ['13 MB', 'too-large', () => Buffer.alloc(13e6)],
    ['80 MB inside', 'too-large', () => Buffer.concat(Array(80).fill(gzipSync(Buffer.alloc(1e6))))]
  ])('with %s is refused as %s', (_, why, make) => {
    expect(unpackBackup(make())).toBe(why)
  })

  it('never gives other progress after a byte has changed', async () => {
    await fc.assert(
      fc.property(fc.nat(packed.length - 1), fc.nat(255), (at, byte) => {
        const read = unpackBackup(Buffer.from(packed).fill(byte, at, at + 1))
        if (typeof read !== 'string') expect(read.files).toEqual(files)
      }),
      { seed: 1 }
    )
  })
})
