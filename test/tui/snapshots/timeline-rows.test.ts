import { fileURLToPath } from 'node:url'
import * as fc from 'fast-check'
import { beforeAll, describe, expect, it } from 'vitest'
import { formatAge } from '../../../src/base/text/elapsed.ts'
import type { Course } from '../../../src/course/course.ts'
import { loadCourse } from '../../../src/course/load/loader.ts'
import { en } from '../../../src/i18n/en/index.ts'
import type { Language } from '../../../src/i18n/messages.ts'
import { zhCN } from '../../../src/i18n/zh-CN/index.ts'
import type { Milestone, Timeline } from '../../../src/progress/snapshots/timeline.ts'
import { noContents, noWork } from '../../../src/progress/store/contents.ts'
import { measureWidth } from '../../../src/render/terminal/cells.ts'
import { createPaint } from '../../../src/render/terminal/paint.ts'
import {
  drawMilestone,
  drawTimeline,
  speakTimeline,
  type TimelineSetting
} from '../../../src/tui/snapshots/timeline-rows.ts'

const english: Language = { locale: 'en', messages: en }
const chinese: Language = { locale: 'zh-CN', messages: zhCN }
const start = Date.parse('2026-11-23T10:00:00Z')

let course: Course
beforeAll(async () => {
  course = await loadCourse(fileURLToPath(new URL('../../fixtures/courses/screens', import.meta.url)))
})

const setting = (language: Language, columns: number): TimelineSetting => ({
  columns,
  now: start + 12 * 60_000,
  language,
  course,
  values: { vip: '10.77.0.10' },
  paint: createPaint(false, true)
})

const milestone = (more: Partial<Milestone> & { readonly name: string }): Milestone => ({
  createdAt: new Date(start).toISOString(),
  role: 'learner',
  lab: 'quorum',
  isPassed: true,
  holds: noContents,
  ...more
})

const names = fc
  .array(fc.constantFrom('a', 'Z', '7', '-', '_', '.', '节', '快', 'é', '한'), { minLength: 1, maxLength: 62 })
  .map((characters) => `x${characters.join('')}`)
const someMilestone = fc.record({
  name: names,
  createdAt: fc.date({ noInvalidDate: true, min: new Date(0), max: new Date(start) }).map((at) => at.toISOString()),
  role: fc.constantFrom('untouched' as const, 'start' as const, 'done' as const, 'learner' as const),
  lab: fc.constantFrom('quorum', 'gone'),
  isPassed: fc.boolean(),
  holds: fc.constantFrom(undefined, noContents, { from: 'untouched', labs: { quorum: noWork, gone: noWork } })
})
const someSetting = fc
  .tuple(fc.constantFrom(english, chinese), fc.constantFrom(60, 80, 120, 200))
  .map(([language, columns]) => setting(language, columns))

/** A text without what wrapping may change. */
const letters = (rows: readonly string[]): string => rows.join('').replaceAll(/\s/g, '')

describe('the rows of the timeline', () => {
  it('show sign, name, what it is of, and where now is', () => {
    const timeline: Timeline = {
      milestones: [
        milestone({ name: 'untouched', role: 'untouched', lab: undefined }),
        milestone({ name: 'quorum/start', role: 'start' }),
        milestone({ name: 'mine', isPassed: false })
      ],
      present: noContents,
      now: { from: 'quorum/start', how: 'restored', at: new Date(start).toISOString() }
    }
    const rows = drawTimeline(timeline, 1, setting(english, 100))
    expect(rows[0]).toMatch(/^ {2}● untouched {5}Nov 23, 2026, .* newly created controllers$/)
    expect(rows[1]).toMatch(/^› ● quorum\/start .* start of: Quorum: who may decide$/)
    expect(rows[2]).toMatch(/^ {2}○ mine .* yours, in: Quorum: who may decide$/)
    expect(rows[3]).toBe('  ◆ now, based on quorum/start (restored 12 minutes ago)')
    const inChinese = drawTimeline(timeline, 0, setting(chinese, 100))
    expect(inChinese[0]).toContain('控制节点刚创建时的样子')
    expect(inChinese[3]).toBe('  ◆ 现在：12分钟前恢复 quorum/start 之后的状态')
  })

  it('are sentences for a screen reader', () => {
    const timeline: Timeline = {
      milestones: [milestone({ name: 'quorum/start', role: 'start' }), milestone({ name: 'mine', isPassed: false })],
      present: noContents,
      now: { from: 'quorum/start', how: 'restored', at: new Date(start).toISOString() }
    }
    const { rows, chosenRow } = speakTimeline(timeline, 1, setting(english, 200))
    expect(rows[0]).toMatch(/^quorum\/start, Nov 23, 2026, .*, start of: Quorum: who may decide$/)
    expect(rows[1]).toMatch(
      /^mine, .*, yours, in: Quorum: who may decide, the present state is not based on it \(chosen\)$/
    )
    expect(rows[2]).toBe('now, based on quorum/start (restored 12 minutes ago)')
    expect(chosenRow).toBe(1)
    const narrow = speakTimeline(timeline, 1, setting(chinese, 60))
    expect(narrow.rows[narrow.chosenRow]).toMatch(/^mine，/)
    for (const row of narrow.rows) expect(measureWidth(row)).toBeLessThanOrEqual(60)
  })

  it('are never wider than their room, and the chosen one is told in full below them', async () => {
    await fc.assert(
      fc.property(fc.array(someMilestone, { maxLength: 8 }), someSetting, (milestones, where) => {
        const [first] = milestones
        const now = first && ({ from: first.name, how: 'saved', at: first.createdAt } as const)
        const rows = drawTimeline({ milestones, now, present: noContents }, 0, where)
        expect(rows).toHaveLength(milestones.length + 1)
        for (const row of rows) expect(measureWidth(row)).toBeLessThanOrEqual(where.columns)
        for (const one of milestones) {
          const about = drawMilestone(one, where)
          for (const row of about) expect(measureWidth(row)).toBeLessThanOrEqual(where.columns)
          expect(letters(about)).toContain(one.name)
        }
      }),
      { numRuns: 60 }
    )
  })
})

describe('how long ago', () => {
  it('is in the largest unit that it has one of', () => {
    const ago = (seconds: number): string => formatAge(new Date(start - seconds * 1000).toISOString(), start, 'en')
    expect([0, 59, 60, 3599, 7200, 90_000].map(ago)).toEqual([
      '0 seconds ago',
      '59 seconds ago',
      '1 minute ago',
      '59 minutes ago',
      '2 hours ago',
      '1 day ago'
    ])
  })
})
