import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { rootFolder } from '../../../src/base/root.ts'
import { fetchHome } from '../../../src/class/seats/home-copy.ts'
import { appendJournal } from '../../../src/progress/journal/journal.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { folderWith } from '../../support/folder.ts'

const journal = readFileSync(join(rootFolder, 'test/fixtures/released/state-1/journal.jsonl'), 'utf8')
const firstLine = journal.slice(0, journal.indexOf('\n') + 1)

const deskWith = (files: Readonly<Record<string, string>>) => ({
  run: async () =>
    Object.entries(files)
      .map(([name, text]) => `${name} ${Buffer.from(text).toString('base64')}\n`)
      .join('')
})

describe('fetching from a desk', () => {
  it('takes the journal as it grows, without a line that is just being written', async () => {
    const copy = locateHome({ QUORATE_HOME: folderWith({ 'journal.jsonl': firstLine }) })
    expect(await fetchHome(deskWith({ 'journal.jsonl': `${journal}{"at` }), copy)).toBe(true)
    expect(readFileSync(copy.journal, 'utf8')).toBe(journal)
    expect(await fetchHome(deskWith({ 'journal.jsonl': journal }), copy)).toBe(false)
  })

  it('keeps the newer copy if another fetch has overtaken it', async () => {
    const copy = locateHome({ QUORATE_HOME: folderWith({}) })
    const overtaken = {
      run: () =>
        fetchHome(deskWith({ 'journal.jsonl': journal }), copy).then(deskWith({ 'journal.jsonl': firstLine }).run)
    }
    await fetchHome(overtaken, copy)
    expect(readFileSync(copy.journal, 'utf8')).toBe(journal)
  })

  it.each([
    ['deleted', {}],
    ['shortened', { 'journal.jsonl': firstLine }],
    ['continued with nonsense', { 'journal.jsonl': `${journal}nonsense\n` }]
  ])('keeps the copy of a journal that was %s', async (_, files) => {
    const copy = locateHome({ QUORATE_HOME: folderWith({ 'journal.jsonl': journal }) })
    await expect(fetchHome(deskWith(files), copy)).rejects.toThrow('class-journal-lost')
    expect(readFileSync(copy.journal, 'utf8')).toBe(journal)
  })

  it('keeps the runs that count, and a bounded rest, however many recordings the desk offers', async () => {
    const desk = locateHome({ QUORATE_HOME: folderWith({}) })
    const runs = [...Array.from({ length: 310 }, (_, run) => [`a${run}`, 'patch-night']), ['late', 'address-gone']]
    await appendJournal(
      desk,
      ...runs.flatMap(([run = '', drill = '']) => [
        { event: 'drill-begun', drill, run, isPractice: false } as const,
        { event: 'drill-ended', drill, run, score: 0, digest: '' } as const
      ])
    )
    const copy = locateHome({ QUORATE_HOME: folderWith({}) })
    const fetchWith = (names: readonly unknown[], text: string) =>
      fetchHome(
        deskWith({
          'journal.jsonl': readFileSync(desk.journal, 'utf8'),
          ...Object.fromEntries(names.map((name) => [`drills/recordings/${name}.json`, text]))
        }),
        copy
      )
    for (const round of [1, 2, 3]) await fetchWith([`large-${round}`], 'x'.repeat(7_000_000))
    expect(readdirSync(copy.recordings)).toEqual(['large-1.json', 'large-2.json'])
    await fetchWith(
      runs.map(([run]) => run),
      '{}'
    )
    // The desk has lost them.
    await fetchWith(['other'], '{}')
    const kept = readdirSync(copy.recordings)
    expect(kept).toHaveLength(300)
    expect(kept).toEqual(expect.arrayContaining(['a0.json', 'a1.json', 'late.json']))
  })

  it('writes no file that was not asked for', async () => {
    const folder = folderWith({})
    const names = [
      '../outside',
      'learner.json',
      'pending.json',
      'drills/recordings/../../../outside.json',
      'drills/recordings/a.json'
    ]
    await fetchHome(
      deskWith(Object.fromEntries(names.map((name) => [name, '{}']))),
      locateHome({ QUORATE_HOME: join(folder, 'copy') })
    )
    expect(
      readdirSync(folder, { recursive: true })
        .filter((name) => name.includes('.'))
        .sort()
    ).toEqual(['copy/drills/recordings/a.json', 'copy/journal.jsonl'])
  })
})
