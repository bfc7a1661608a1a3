import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { nowhere } from '../../src/progress/store/places.ts'
import {
  type AppAction,
  type AppState,
  collectPlaces,
  createAppState,
  reduceApp,
  restoreLeftLabs
} from '../../src/tui/app-state.ts'

const galera = { id: 'galera', hidden: [] }

const applied = (state: AppState, ...actions: readonly AppAction[]): AppState => actions.reduce(reduceApp, state)

describe('moving about in the UI', () => {
  it('stays within the list of labs', () => {
    const state = createAppState({ chosen: 0 })
    expect(applied(state, { type: 'choose-lab', by: -1, count: 3 }).chosen).toBe(0)
    expect(applied(state, { type: 'choose-lab', by: 9, count: 3 }).chosen).toBe(2)
  })

  it('comes back to a lab as it was left', () => {
    const inside = applied(
      createAppState({ chosen: 0 }),
      { type: 'open-lab', lab: galera },
      { type: 'go-to-section', section: 3, check: 2 },
      { type: 'scroll', by: 5, limit: 40 }
    )
    const back = applied(inside, { type: 'back' })
    expect(back.lab).toBeUndefined()
    expect(applied(back, { type: 'open-lab', lab: galera }).lab).toEqual(inside.lab)
  })

  it('goes on after a new start where it was: lab, page and place', () => {
    const inside = applied(
      createAppState({ chosen: 0, lab: galera }),
      { type: 'go-to-section', section: 3, check: 2 },
      { type: 'scroll', by: 5, limit: 40 }
    )
    const places = collectPlaces(inside, nowhere)
    expect(places).toEqual({ version: 1, lab: 'galera', lessons: { galera: { section: 3, row: 5 } } })
    const again = createAppState({ chosen: 0, lab: galera, left: restoreLeftLabs(places, [galera]) })
    expect(again.lab).toMatchObject({ section: 3, lessonScroll: 5, page: 'lesson' })
    expect(collectPlaces(createAppState({ chosen: 0 }), places)).toEqual(places)
  })

  it('goes from a check back to the pane that it was opened from, and to the same place in the lesson', () => {
    const reading = applied(createAppState({ chosen: 0, lab: galera }), { type: 'scroll', by: 7, limit: 40 })
    const opened = applied(reading, { type: 'show', page: 'check' }, { type: 'scroll', by: 2, limit: 9 })
    expect(opened.lab).toMatchObject({ page: 'check', scroll: 2, lessonScroll: 7 })
    expect(applied(opened, { type: 'back' }).lab).toMatchObject({
      page: 'lesson',
      lessonScroll: 7,
      panes: { focus: 'lesson' }
    })
    const fromList = applied(
      reading,
      { type: 'focus', pane: 'tasks' },
      { type: 'show', page: 'check' },
      { type: 'back' }
    )
    expect(fromList.lab).toMatchObject({ page: 'lesson', lessonScroll: 7, panes: { focus: 'tasks' } })
  })

  it('begins another part of the lesson at its top', () => {
    const state = applied(
      createAppState({ chosen: 0, lab: galera }),
      { type: 'scroll', by: 7, limit: 40 },
      { type: 'go-to-section', section: 1, check: undefined }
    )
    expect(state.lab).toMatchObject({ section: 1, lessonScroll: 0, check: 0 })
  })

  it('follows a window that grew: what was scrolled away no longer is', () => {
    const low = applied(createAppState({ chosen: 0, lab: galera }), { type: 'scroll', by: 30, limit: 30 })
    expect(applied(low, { type: 'scroll', by: -1, limit: 10 }).lab?.lessonScroll).toBe(9)
  })

  it('never scrolls out of the text, whatever is pressed', async () => {
    const scroll = fc.record({
      type: fc.constant('scroll' as const),
      by: fc.integer({ min: -50, max: 50 }),
      limit: fc.integer({ min: 0, max: 30 })
    })
    await fc.assert(
      fc.property(fc.array(scroll, { minLength: 1 }), (actions) => {
        const { lab } = applied(createAppState({ chosen: 0, lab: galera }), ...actions)
        expect(lab?.lessonScroll).toBeGreaterThanOrEqual(0)
        expect(lab?.lessonScroll).toBeLessThanOrEqual(actions.at(-1)?.limit ?? 0)
      })
    )
  })

  it('goes round the panes that show, in both directions, and never into a shell', () => {
    const around = (by: number, times: number) =>
      applied(
        createAppState({ chosen: 0, lab: galera }),
        ...Array.from({ length: times }, () => ({ type: 'focus-next', by }) as const)
      ).lab?.panes.focus
    expect([1, 2, 3, 4].map((times) => around(1, times))).toEqual(['tasks', 'cluster', 'lesson', 'tasks'])
    expect(around(-1, 1)).toBe('cluster')
    const hidden = applied(
      createAppState({ chosen: 0, lab: galera }),
      { type: 'focus', pane: 'tasks' },
      { type: 'hide' }
    )
    expect(hidden.lab?.panes).toEqual({ focus: 'lesson', isZoomed: false, hidden: ['tasks'] })
    expect(applied(hidden, { type: 'focus-next', by: 1 }).lab?.panes.focus).toBe('cluster')
  })

  it('never hides the last pane, and shows a hidden one when the focus goes there', () => {
    const hide = Array.from({ length: 9 }, () => ({ type: 'hide' }) as const)
    const last = applied(createAppState({ chosen: 0, lab: galera }), ...hide)
    expect(last.lab?.panes.hidden).toHaveLength(3)
    const shell = applied(last, { type: 'shell', node: 'controller3' })
    expect(shell).toMatchObject({ node: 'controller3', lab: { panes: { focus: 'shell' } } })
    expect(shell.lab?.panes.hidden).not.toContain('shell')
    expect(applied(last, { type: 'unhide' }).lab?.panes.hidden).toEqual([])
  })

  it('brings a chosen block of code into view, and its begin where it is longer than the pane', () => {
    const choose = (first: number, last: number, scroll: number) =>
      applied(
        createAppState({ chosen: 0, lab: galera }),
        { type: 'scroll', by: scroll, limit: 100 },
        { type: 'choose-code', code: 0, first, last, rows: 10 }
      ).lab?.lessonScroll
    expect(choose(12, 14, 5)).toBe(5)
    expect(choose(3, 4, 5)).toBe(3)
    expect(choose(20, 22, 5)).toBe(13)
    expect(choose(20, 50, 5)).toBe(20)
  })
})
