import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { joinJournals, listEntryLines, readEntries } from '../../../src/grading/backup/join.ts'
import { listRuns } from '../../../src/progress/drills/runs.ts'
import { listExamLines, listHomeworkLines } from '../../../src/progress/journal/attempts.ts'
import { parseJournal } from '../../../src/progress/journal/journal.ts'
import { answer, examBegun, examEnded, extend, hint, solved, start } from './journals.ts'

const join = (here: string, there: string) => joinJournals(readEntries(here), readEntries(there))

describe('joining two journals', () => {
  it('ends with the journal that one computer would have written, however the learner goes back and forth', async () => {
    const step = fc.tuple(fc.constantFrom('a', 'b'), fc.constantFrom(hint, solved, answer('a'), answer('b'), 'import'))
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 20, size: 'max' }), (steps) => {
        const homes = { a: start, b: start }
        let single = start
        for (const [minute, [home, event]] of steps.entries()) {
          if (typeof event === 'string') homes[home] = String(join(homes[home], homes[home === 'a' ? 'b' : 'a']))
          else {
            homes[home] = extend(homes[home], [minute + 1, event])
            single = extend(single, [minute + 1, event])
          }
        }
        expect([join(homes.a, homes.b), join(homes.b, homes.a), join(single, start)]).toEqual([single, single, single])
      }),
      { seed: 1, numRuns: 60 }
    )
  })

  it('keeps the order of a computer whose clock has jumped back', () => {
    const there = extend(start, [9, answer('b')], [2, answer('a')])
    expect(join(extend(start, [5, hint]), there)).toBe(extend(start, [5, hint], [9, answer('b')], [2, answer('a')]))
  })

  it('puts no homework into an exam, ended or not', () => {
    const [here, begun] = [extend(start, [2, answer('a')]), extend(start, [1, examBegun])]
    const ended = extend(begun, [3, examEnded])
    for (const joined of [
      join(here, ended),
      join(ended, here),
      join(here, begun),
      join(extend(here, [1, examBegun]), ended)
    ]) {
      const lines = listEntryLines(readEntries(String(joined)))
      const countAnswers = (own: typeof lines) => own.filter(({ event }) => event === 'answered').length
      expect([countAnswers(listHomeworkLines(lines)), countAnswers(listExamLines(lines, 'final'))]).toEqual([1, 0])
    }
  })

  it('refuses two attempts at one exam', () => {
    const attemptAt = (minute: number) => extend(start, [minute, examBegun], [minute + 1, examEnded])
    expect(join(attemptAt(1), attemptAt(5))).toEqual({ examInBoth: 'final' })
  })

  it('keeps the numbers of the runs on the computer where a drill counted first', () => {
    const withRuns = (...minutes: number[]) =>
      minutes.reduce((journal, minute) => {
        const run = { drill: 'slow', run: `at-${minute}` }
        return extend(
          journal,
          [minute, { event: 'drill-begun', ...run, isPractice: false }],
          [minute + 1, { event: 'drill-ended', ...run, score: 0, digest: '' }]
        )
      }, start)
    const [here, there] = [withRuns(1, 7), withRuns(3, 5)]
    const joined = String(join(here, there))
    expect(listRuns(parseJournal(joined).lines).map(({ attempt }) => attempt)).toEqual([undefined, 0, 1, undefined])
    expect([join(there, here), join(joined, here), join(here, joined)]).toEqual([joined, joined, joined])
  })

  it('does not take a false alarm for the run that counts', () => {
    const run = (minute: number, mark = {}) =>
      [
        [minute, { event: 'drill-begun', drill: 'slow', run: `at-${minute}`, isPractice: false }],
        [minute + 1, { event: 'drill-ended', drill: 'slow', run: `at-${minute}`, score: 0, digest: '', ...mark }]
      ] as const
    const here = extend(start, ...run(1), ...run(3, { isFalseAlarm: true }))
    const runs = listRuns(parseJournal(String(join(here, extend(start, ...run(5), ...run(7))))).lines)
    expect(runs.map(({ attempt }) => attempt)).toEqual([undefined, undefined, 0, 1])
  })

  it('does not hide that a line was removed', () => {
    const edited = extend(start, [1, solved], [2, hint]).replace(/.*"solved".*\n/, '')
    expect(parseJournal(String(join(edited, extend(start, [3, answer('a')])))).brokenAt).toBe(2)
  })

  it('repairs a damaged line, and keeps the work after it', () => {
    const backup = extend(start, [1, solved])
    const whole = extend(backup, [2, hint])
    expect(join(whole.replace('"solved"', '\0\0'), backup)).toBe(whole)
  })
})
