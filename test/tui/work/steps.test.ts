import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { environmentError, Interrupted } from '../../../src/base/errors.ts'
import { type ProgressEvent, progressSteps } from '../../../src/base/job.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { zhCN } from '../../../src/i18n/zh-CN/index.ts'
import { measureWidth } from '../../../src/render/terminal/cells.ts'
import { createPaint } from '../../../src/render/terminal/paint.ts'
import { addReport, drawSteps, endSteps, type SeenStep } from '../../../src/tui/work/steps.ts'
import { drawWork } from '../../../src/tui/work/work-rows.ts'

const paint = createPaint(false, true)

const seenAfter = (...events: readonly (readonly [at: number, event: ProgressEvent])[]): readonly SeenStep[] =>
  events.reduce((steps: readonly SeenStep[], [at, event]) => addReport(steps, event, at), [])

describe('steps', () => {
  it('have no full bar while they go on', () => {
    const rowsAt = (done: number) =>
      drawSteps(seenAfter([0, { step: 'wait-for-services', done }]), 'running', 40_000, 100, en, paint)
    expect(rowsAt(0.5).join()).toContain('50%')
    for (const done of [0.997, 1]) expect(rowsAt(done).join()).not.toContain('100%')
  })

  it('begin with their first report, and end with the first one on another', () => {
    const steps = seenAfter(
      [0, { step: 'restore-snapshot', done: 0 }],
      [900, { step: 'restore-snapshot', done: 1 }],
      [2100, { step: 'start-controllers' }]
    )
    expect(steps).toEqual([
      { step: 'restore-snapshot', done: 1, began: 0, ended: 2100 },
      { step: 'start-controllers', done: undefined, began: 2100, ended: undefined }
    ])
    expect(endSteps(steps, 3000).map(({ ended }) => ended)).toEqual([2100, 3000])
  })

  it('show what is done and how long it took, and how far the present one is', () => {
    const steps = seenAfter([0, { step: 'start-controllers' }], [2100, { step: 'wait-for-services', done: 0.5 }])
    expect(drawSteps(steps, 'running', 7300, 80, en, paint)).toEqual([
      '✔ Starting the controllers 2 s',
      '› Waiting until the services are healthy again ████████████░░░░░░░░░░░░ 50% 5 s'
    ])
    expect(drawSteps(steps, 'failed', 7300, 60, en, paint)[1]).toBe(
      '✖ Waiting until the services are healthy again 5 s'
    )
  })

  it('are said in words, line by line, to a screen reader', () => {
    const steps = seenAfter([0, { step: 'start-controllers' }], [2100, { step: 'wait-for-services', done: 0.5 }])
    const spoken = createPaint(false, true, { spoken: true })
    expect(drawSteps(steps, 'running', 7300, 80, en, spoken)).toEqual([
      'Starting the controllers, done',
      'Waiting until the services are healthy again, running, 50%'
    ])
    expect(drawSteps(steps, 'failed', 7300, 80, zhCN, spoken).at(-1)).toMatch(/，失败$/)
  })

  it('are never wider than their room, and keep their words where they can', async () => {
    const report = fc.record({
      step: fc.constantFrom(...progressSteps),
      done: fc.double({ min: 0, max: 1, noNaN: true })
    })
    await fc.assert(
      fc.property(
        fc.array(report, { minLength: 1, maxLength: 30 }),
        fc.integer({ min: 60, max: 160 }),
        fc.constantFrom(en, zhCN),
        fc.constantFrom('running' as const, 'failed' as const),
        (reports, columns, messages, standing) => {
          const steps = seenAfter(...reports.map((event, index) => [index * 61_000, event] as const))
          const rows = drawSteps(steps, standing, 10_000_000, columns, messages, paint)
          expect(rows).toHaveLength(steps.length)
          for (const [index, row] of rows.entries()) {
            expect(measureWidth(row)).toBeLessThanOrEqual(columns)
            expect(row).toContain(messages.engine.steps[steps[index]?.step ?? 'remove'])
          }
        }
      )
    )
  })
})

describe('work', () => {
  const steps = seenAfter(...progressSteps.map((step, index) => [index * 1000, { step }] as const))
  const running = { kind: 'running', steps, began: 0, isStopping: false } as const

  it("announces Windows' prompt for an administrator for as long as the controllers are created", () => {
    const textAt = (event: ProgressEvent): string => {
      const work = { ...running, steps: seenAfter([0, event]), cardChange: 'add' } as const
      return drawWork(work, 'Setup', 60_000, { columns: 60, rows: 13 }, en, paint).join(' ')
    }
    for (const done of [0, 0.9])
      expect(textAt({ step: 'create-controllers', done })).toContain(en.engine.administratorPrompt.add)
    expect(textAt({ step: 'wait-for-controllers' })).not.toContain('administrator')
  })

  it.each([en, zhCN])('shows the present step, what it is about, and why it failed, at every size', (messages) => {
    const failed = {
      kind: 'failed',
      steps,
      error: environmentError('engine-lost', { detail: 'x'.repeat(200) })
    } as const
    for (const work of [running, failed, { ...running, isStopping: true }, { ...running, steps: [] }]) {
      for (const size of [
        { columns: 60, rows: 13 },
        { columns: 80, rows: 21 },
        { columns: 120, rows: 33 }
      ]) {
        const rows = drawWork(work, 'Heading', 100_000, size, messages, paint)
        expect(rows.length).toBeLessThanOrEqual(size.rows)
        for (const row of rows) expect(measureWidth(row)).toBeLessThanOrEqual(size.columns)
        if (work.steps.length > 0) expect(rows.join('\n')).toContain(messages.engine.steps.recover)
      }
    }
  })

  it('says in which order things are put where it was interrupted', () => {
    const size = { columns: 80, rows: 21 }
    const failed = { kind: 'failed', steps, error: new Interrupted() } as const
    expect(drawWork(failed, 'Heading', 0, size, en, paint).join(' ')).toContain(en.cli.interrupted)
  })

  it('never waits without a word', () => {
    const size = { columns: 80, rows: 21 }
    const rows = drawWork({ ...running, steps: [] }, 'Heading', 4200, size, en, paint)
    expect(rows).toContain('Connecting to the engine… 4 s')
  })
})
