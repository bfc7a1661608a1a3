import { describe, expect, it } from 'vitest'
import { Window } from './window.ts'

const [left, right, end] = ['\u001b[D', '\u001b[C', 'G']
const lastRow = (window: Window): string => window.screen.rows.at(-1) ?? ''
const openTour = async (): Promise<Window> => {
  const window = await Window.open({ course: 'shipped', lab: 'lab-tour' })
  await window.shows('After this lab')
  return window
}

describe('a page with more rows than its pane', () => {
  it('teaches scrolling until its end is in view', async () => {
    const window = await openTour()
    expect(lastRow(window)).toMatch(/^PgDn read on/)
    window.press(end)
    await window.waitFor(() => !lastRow(window).includes('PgDn'))
    expect(lastRow(window)).toContain('turn the page')
  })

  it('is not left without a word, and opens again where it was left', async () => {
    const window = await openTour()
    window.press('j', 'j', right)
    await window.shows('page 2/5', /Page 1 has \d+ more rows/)
    window.press(left)
    await window.shows('page 1/5', / 3-\d+ of/)
  })

  it('is left without a word once its end was in view', async () => {
    const window = await openTour()
    window.press(end)
    await window.waitFor(() => !lastRow(window).includes('PgDn'))
    window.press('g', right)
    await window.shows('page 2/5')
    expect(window.screen.text).not.toContain('more rows')
  })
})

it('the help of a lab begins with the nine keys of a first lab', async () => {
  const window = await openTour()
  window.press('?')
  await window.shows('Keys for your first lab')
  const keys = window.screen.rows.slice(1, 12).map((row) => row.split('  ')[0])
  expect(keys).toEqual(['PgUp PgDn', '←→', 'c', 't', 'T', 'Ctrl-]', '1 2 3', 'Enter', 'q', '', 'More keys'])
})

it('a block for the lab host runs only after Enter', async () => {
  const window = await openTour()
  window.press(right, 'c', 'c', 't')
  await window.shows('Enter runs this')
  window.press('q')
  await window.shows('page 2/5')
  expect(window.calls).toEqual([])
  window.press('t')
  await window.waitFor(() => !window.screen.isAlternate && window.screen.raw.split('Enter runs this').length === 3)
  window.press('\r')
  await window.shows('Enter returns to the lesson')
  expect(window.calls).toEqual([
    ['exec', 'controller2', '--', 'hostname'],
    ['exec', 'all', '--', 'uptime']
  ])
})

it('A in the list of labs shows the last page of the course', async () => {
  const window = await Window.open({ course: 'shipped' })
  await window.shows('From here to production: press A')
  window.press('A')
  await window.shows('Kolla Ansible')
  window.press('q')
  await window.shows('Takeover')
})
