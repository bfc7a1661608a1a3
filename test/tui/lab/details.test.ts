import { fileURLToPath } from 'node:url'
import { stripVTControlCharacters } from 'node:util'
import * as fc from 'fast-check'
import { beforeAll, describe, expect, it } from 'vitest'
import type { CheckResult } from '../../../src/checks/judge/outcome.ts'
import { type CourseLab, isExperiment } from '../../../src/course/course.ts'
import { loadCourse } from '../../../src/course/load/loader.ts'
import type { CheckDefinition, ExperimentCheck } from '../../../src/course/schema/check.ts'
import { en } from '../../../src/i18n/en/index.ts'
import type { Language } from '../../../src/i18n/messages.ts'
import { zhCN } from '../../../src/i18n/zh-CN/index.ts'
import { measureWidth } from '../../../src/render/terminal/cells.ts'
import { createPaint } from '../../../src/render/terminal/paint.ts'
import type { Entry } from '../../../src/tui/lab/checklist.ts'
import { drawCheck, drawHints, makeUiPage } from '../../../src/tui/lab/details.ts'
import { mixedText, solid } from '../../render/terminal/text.ts'

const english: Language = { locale: 'en', messages: en }
const chinese: Language = { locale: 'zh-CN', messages: zhCN }
const drawn = createPaint(false, true)
const spoken = createPaint(false, true, { spoken: true })
const values = { size: '3', vip: '10.77.0.10' }

let lab: CourseLab
let check: CheckDefinition
let experiment: ExperimentCheck
beforeAll(async () => {
  const course = await loadCourse(fileURLToPath(new URL('../../fixtures/courses/experiments', import.meta.url)))
  lab = course.labs[0]!
  check = lab.checks.find((one) => !isExperiment(one))!
  experiment = lab.checks.find(isExperiment)!
})

/** A check of the list with so much known of it. */
const entryOf = (definition: CheckDefinition, title: string, result?: CheckResult): Entry => ({
  definition,
  title,
  result,
  outcome: result?.outcome,
  passedAt: undefined
})

const resultWith = (more: Partial<CheckResult>): CheckResult => ({
  id: 'heals.running',
  task: 'heal',
  title: 'It runs',
  outcome: 'fail',
  points: 0,
  possible: 2,
  durationMs: 1,
  ...more
})

describe('what is known of a check', () => {
  it('fits into any room, and nothing of it is lost', async () => {
    const found = fc.record({
      expected: mixedText,
      observed: mixedText,
      evidence: fc.array(
        fc.record({ node: fc.constant('controller2' as const), command: mixedText, excerpt: mixedText }),
        {
          maxLength: 2
        }
      )
    })
    await fc.assert(
      fc.property(
        found,
        mixedText,
        fc.integer({ min: 30, max: 120 }),
        fc.constantFrom('en' as const, 'zh-CN' as const),
        (...given) => {
          const [seen, title, columns, locale] = given
          const language = locale === 'en' ? english : chinese
          const page = makeUiPage(columns, drawn, language.messages)
          const rows = drawCheck(entryOf(check, title, resultWith(seen)), () => '', values, language, page)
          for (const row of rows) expect(measureWidth(row)).toBeLessThanOrEqual(columns)
          const whole = solid(rows.map((row) => stripVTControlCharacters(row).replace(/^ +\| /, '')).join(''))
          for (const { command, excerpt } of seen.evidence) {
            expect(whole).toContain(solid(command))
            expect(whole).toContain(solid(excerpt))
          }
          for (const text of [title, seen.expected, seen.observed]) expect(whole).toContain(solid(text))
        }
      ),
      { numRuns: 100 }
    )
  })

  it('fits also while it was not looked at, and as an experiment under way', () => {
    for (const language of [english, chinese]) {
      for (let columns = 30; columns < 100; columns += 1) {
        const page = makeUiPage(columns, drawn, language.messages)
        const running = { check: experiment, now: experiment, begun: 1, sentences: {}, elapsed: 0, isStopping: false }
        const pages = [
          drawCheck(entryOf(check, 'x'), () => '', values, language, page),
          drawCheck(entryOf(experiment, 'x'), () => '', values, language, page, running),
          drawHints(lab.tasks[0]!, 2, [], values, language, page)
        ]
        for (const row of pages.flat()) expect(measureWidth(row)).toBeLessThanOrEqual(columns)
      }
    }
  })

  it('says of the steps of an experiment how far it is, by signs or in words', () => {
    const running = { check: experiment, now: experiment, begun: 2, sentences: {}, elapsed: 0, isStopping: false }
    const entry = entryOf(experiment, 'It comes back')
    const rowsFor = (paint: typeof drawn, language: Language): readonly string[] =>
      drawCheck(entry, () => '', values, language, makeUiPage(80, paint, language.messages), running)
    expect(rowsFor(drawn, english)).toEqual(expect.arrayContaining(['✔ one of 3 is killed', '› it runs again']))
    expect(rowsFor(spoken, english)).toEqual(
      expect.arrayContaining(['one of 3 is killed, done', 'it runs again, running'])
    )
    expect(rowsFor(spoken, chinese)).toEqual(expect.arrayContaining(['3 个中的一个被杀死，已完成']))
  })
  it('shows the steps of the experiment that runs first, where the asked one needs another', () => {
    const asked = { ...experiment, id: 'again', title: { en: 'It comes back twice', 'zh-CN': '两次恢复' } }
    const running = { check: asked, now: experiment, begun: 1, sentences: {}, elapsed: 0, isStopping: false }
    const page = makeUiPage(80, drawn, en)
    const rows = drawCheck(entryOf(asked, 'It comes back twice'), () => '', values, english, page, running)
    expect(rows).toEqual(expect.arrayContaining(['› one of 3 is killed', '· it runs again']))
    expect(rows.join('\n')).toContain('First, because it needs this: It comes back')
  })

  it('lists equal steps for the three controllers once, with their number', () => {
    const thrice = { ...experiment, experiment: [1, 2, 3].flatMap(() => experiment.experiment) }
    const rows = drawCheck(entryOf(thrice, 'It'), () => '', values, english, makeUiPage(80, drawn, en))
    expect(rows.filter((row) => row.includes('killed'))).toEqual(['· one of 3 is killed (3 times)'])
  })

  it('says when an experiment passed that was not run since', () => {
    const page = makeUiPage(80, drawn, en)
    const entry: Entry = { ...entryOf(experiment, 'It'), outcome: 'pass', passedAt: '2026-12-24T18:04:00' }
    const rows = drawCheck(entry, () => '', values, english, page)
    expect(rows).toContain('✔ passed, last on Dec 24, 2026, 6:04 PM')
    expect(rows).toEqual(expect.arrayContaining(['✔ one of 3 is killed', '✔ it runs again']))
  })
})
