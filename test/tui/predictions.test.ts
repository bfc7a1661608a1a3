import { appendFileSync, cpSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { describe, expect, it } from 'vitest'
import { listBlocks } from '../../src/course/lesson/blocks.ts'
import type { Home } from '../../src/progress/store/home.ts'
import { addToReading, loadReading } from '../../src/progress/store/reading.ts'
import { folderWith } from '../support/folder.ts'
import { key, Window } from './window.ts'

const lesson = `# Quorum

A majority is more than half.

## Look around {#look}

<!-- predict first -->

<!-- outcome -->
The zebra stays.
<!-- end -->

<!-- predict second -->

<!-- outcome -->
The yak leaves.
<!-- end -->

## Serve the others {#serve}

<!-- predict third -->

~~~sh controller2 controller3
look
~~~

<!-- outcome -->
The gnu waits.
<!-- end -->

~~~host
quorate status
~~~

<!-- outcome -->
The emu runs.
<!-- end -->

## Tools

<!-- variant hammer -->
Take a nail.
<!-- variant drill -->
Take a screw.
<!-- end variants -->

### Glue

<!-- optional -->
`

const questionOf = (id: string): string => `
  - id: ${id}
    task: look
    kind: choice
    question: { en: The ${id} guess?, zh-CN: 会怎样？ }
    choices:
      - { text: { en: Up, zh-CN: 上 }, explain: { en: Not up., zh-CN: 不对。 } }
      - { text: { en: Down, zh-CN: 下 }, explain: { en: Down it is., zh-CN: 对。 }, correct: true }
      - { text: { en: Out, zh-CN: 外 }, explain: { en: Not out., zh-CN: 不对。 } }
    points: 0
`

const open = async (prepare = async (_home: Home): Promise<void> => undefined): Promise<Window> => {
  const courses = 'test/fixtures/courses'
  const folder = folderWith({})
  cpSync(join(courses, 'screens'), folder, { recursive: true })
  writeFileSync(join(folder, '01-quorum', 'lesson.en.md'), lesson)
  appendFileSync(join(folder, '01-quorum', 'lab.yaml'), ['first', 'second', 'third'].map(questionOf).join(''))
  const window = await Window.open({ lab: 'quorum', course: relative(courses, folder), prepare })
  await window.shows('more than half')
  window.press(key.right)
  await window.shows('Press a to answer, or S to skip')
  return window
}

/** Opens the page whose outcomes follow blocks, and gives a wrong answer. */
const openAnswered = async (): Promise<Window> => {
  const window = await open()
  window.press(key.right)
  await window.shows('The third guess?')
  window.press('a')
  await window.shows('Space marks a choice')
  window.press('a', key.enter)
  await window.shows('Your prediction is noted')
  expect(window.screen.text).not.toMatch(/Not up|Not out|Down it is/)
  window.press(key.enter)
  await window.shows('The outcome shows when you have run')
  return window
}

const run = { at: 1, lab: 'quorum', block: listBlocks(lesson, {})[0]?.id }

describe('an outcome that follows a block', () => {
  it('shows when that block has run on all its controllers, and stays after a rollback', async () => {
    const window = await openAnswered()
    window.machines.commandLog.set({ controller2: [run] })
    window.press('c')
    await window.shows('typed on 2')
    expect(window.screen.text).not.toContain('gnu')
    window.machines.commandLog.set({ controller2: [run], controller3: [run] })
    await window.shows('The gnu waits')
    window.machines.commandLog.set({})
    await window.waitFor(() => !window.screen.text.includes('typed on'))
    expect(window.screen.text).toContain('gnu')
    expect(window.screen.text).not.toContain('emu')
    await expect.poll(async () => (await loadReading(window.home)).blocks).toEqual([`quorum ${run.block}`])
  })

  it('shows with one key, and the last outcome brings the verdict', async () => {
    const window = await openAnswered()
    window.press('S')
    await window.shows('The gnu waits')
    expect(window.screen.text).not.toMatch(/emu|You predicted/)
    window.press('S')
    await window.shows('The emu runs')
    expect(window.screen.text).toContain('You predicted something else: Up. Not up.')
  })

  it('shows when the learner has started its block for the lab host', async () => {
    const window = await openAnswered()
    window.press('c', 'c', 't')
    await window.waitFor(() => !window.screen.isAlternate)
    window.press('q')
    await window.shows('The emu runs')
  })
})

describe('a lesson with variants and an optional topic', () => {
  it('shows its first variant, and remembers the choice of another one', async () => {
    const window = await open()
    window.press(key.right, key.right)
    await window.shows('Take a nail')
    expect(window.screen.text).toMatch(/v switches: hammer, drill.*Glue.*You may skip this topic/s)
    window.press('v')
    await window.shows('Take a screw')
    expect(window.screen.text).not.toContain('nail')
    await expect.poll(async () => (await loadReading(window.home)).variants).toEqual(['drill'])
  })

  it('begins with the variant that was chosen earlier', async () => {
    const window = await open((home) => addToReading(home, { variants: ['saw', 'drill'] }))
    window.press(key.right, key.right)
    await window.shows('Take a screw')
    expect(window.screen.text).not.toContain('nail')
  })
})

describe('a prediction in the UI', () => {
  it('shows its outcome after one answer, and leaves the next outcome hidden', async () => {
    const window = await open()
    expect(window.screen.text).not.toContain('zebra')
    window.press('a')
    await window.shows('Space marks a choice')
    window.press('a', key.enter)
    await window.shows('Enter returns to the lesson')
    window.press(key.enter)
    await window.shows('The zebra stays')
    expect(window.screen.text).not.toContain('yak')
  })

  it('can be skipped, and a then opens the questions that have points', async () => {
    const window = await open()
    window.press('S')
    await window.shows('The zebra stays')
    window.press('S')
    await window.shows('The yak leaves')
    window.press('a')
    await window.shows('How many of three decide?')
  })

  it('keeps its outcome from the search', async () => {
    const window = await open()
    window.press('/', ...'zebra')
    await window.shows('This lesson does not have this text')
  })
})
