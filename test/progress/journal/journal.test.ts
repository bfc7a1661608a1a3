import { appendFile, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import * as fc from 'fast-check'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { QuorateError } from '../../../src/base/errors.ts'
import { mapNodes } from '../../../src/base/topology.ts'
import { requireRoomForJournal } from '../../../src/grading/hand-in/hand-in.ts'
import { maxBytes, maxInflatedBytes } from '../../../src/grading/submission/seal.ts'
import { maxJournalLength } from '../../../src/grading/submission/submission.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { appendJournal, parseJournal, readJournal } from '../../../src/progress/journal/journal.ts'
import { type Home, locateHome } from '../../../src/progress/store/home.ts'
import { createManifest, writeManifest } from '../../../src/progress/store/manifest.ts'
import { loadSharedCourse } from '../../support/shared-course.ts'
import { listHeavyTerms } from '../../tools/bench/heavy-term.ts'

let home: Home
beforeEach(async () => {
  home = locateHome({ QUORATE_HOME: await mkdtemp(join(tmpdir(), 'quorate-journal-')) })
})
afterEach(() => rm(home.folder, { recursive: true }))

describe('the journal', () => {
  it('is empty at first', async () => {
    expect(await readJournal(home)).toEqual([])
  })

  it('returns the events in order, each line with the hash of the one before', async () => {
    await appendJournal(home, { event: 'opened', lab: 'memcached' }, { event: 'passed', lab: 'memcached' })
    await appendJournal(home, { event: 'snapshot-saved', name: '备份' })
    const lines = await readJournal(home)
    expect(lines.map(({ event }) => event)).toEqual(['opened', 'passed', 'snapshot-saved'])
    expect(new Set(lines.map(({ previous }) => previous)).size).toBe(3)
    expect(lines[0]?.previous).toBe('0'.repeat(64))
  })

  it('can be continued after an incomplete last line, and keeps all lines before it', async () => {
    await appendJournal(home, { event: 'opened', lab: 'ntp' }, { event: 'opened', lab: 'galera' })
    const whole = await readFile(home.journal)
    const first = whole.indexOf(10) + 1
    await fc.assert(
      fc.property(fc.integer({ min: first, max: whole.length - 1 }), async (cut) => {
        await writeFile(home.journal, whole.subarray(0, cut))
        expect(await readJournal(home)).toHaveLength(1)
        await appendJournal(home, { event: 'passed', lab: 'ntp' })
        expect((await readJournal(home)).map(({ event }) => event)).toEqual(['opened', 'passed'])
      }),
      { numRuns: 30 }
    )
  })

  it('keeps all lines of simultaneous writers', async () => {
    const writers = Array.from({ length: 12 }, (_, index) =>
      appendJournal(home, { event: 'opened', lab: `lab-${index}` })
    )
    await Promise.all(writers)
    const lines = await readJournal(home)
    expect(lines).toHaveLength(12)
    expect(new Set(lines.map(({ previous }) => previous)).size).toBe(12)
  })

  it.each([
    ['was emptied', (path: string) => writeFile(path, '')],
    ['was deleted', (path: string) => rm(path)],
    ['has a damaged line', (path: string) => appendFile(path, 'rubbish\n')]
  ])('keeps all lines after its file %s', async (_, damage) => {
    await appendJournal(home, { event: 'opened', lab: 'ntp' })
    await damage(home.journal)
    await appendJournal(home, { event: 'passed', lab: 'ntp' })
    await damage(home.journal)
    expect((await readJournal(home)).map(({ event }) => event)).toEqual(['opened', 'passed'])
    expect(parseJournal(await readFile(home.journal, 'utf8')).brokenAt).toBeUndefined()
  })

  it.each(['', 'rubbish\n'])('names the ways back if it holds %j, and has no spare copy', async (text) => {
    const machine = { machineId: '', hostName: '', services: [], health: {} }
    const snapshots = [{ name: 'untouched', key: 's', createdAt: '', machines: mapNodes(() => machine) }]
    const manifest = { ...createManifest('lxd', '10.77'), snapshots }
    await writeManifest(home, manifest)
    await writeFile(home.journal, text)
    for (const use of [() => readJournal(home), () => appendJournal(home, { event: 'opened', lab: 'ntp' })]) {
      const error = await use().catch((thrown: QuorateError) => thrown.render(en))
      expect(error).toMatchObject({ fix: expect.stringMatching(`import FILE.*up --adopt ${manifest.id}`) })
    }
  })

  it('is read with only the first and the last of equal results in a row', async () => {
    const result = (outcome: 'pass' | 'fail', minute: number) =>
      ({
        at: `2027-01-01T10:0${minute}:00.000Z`,
        event: 'checked',
        lab: 'ntp',
        outcome,
        points: 0,
        possible: 1,
        checks: { one: outcome }
      }) as const
    await appendJournal(home, ...(['fail', 'fail', 'fail', 'fail', 'pass', 'fail'] as const).map(result))
    expect((await readJournal(home)).map(({ at }) => at.slice(15, 16))).toEqual(['0', '3', '4', '5'])
  })

  it('of ten heavy terms fits into a submission', async () => {
    const events = listHeavyTerms(await loadSharedCourse('labs'), 1)
    await appendJournal(home, ...events)
    const text = await readFile(home.journal, 'utf8')
    expect(parseJournal(text).lines).toMatchObject(events)
    expect(10 * text.length).toBeLessThan(0.9 * maxJournalLength)
    expect(10 * JSON.stringify(text).length).toBeLessThan(0.9 * maxInflatedBytes)
    expect(10 * gzipSync(text).length).toBeLessThan(0.5 * maxBytes)
  })

  it('refuses a hand-in before the work if no submission has room for it', async () => {
    await writeFile(home.journal, `${'x'.repeat(maxJournalLength)}\n`)
    await expect(requireRoomForJournal(home)).rejects.toMatchObject({ code: 'journal-too-long' })
  })
})
