import { appendFileSync, cpSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { describe, expect, it } from 'vitest'
import { folderWith } from '../dev/folder.ts'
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

const open = async (): Promise<Window> => {
  const courses = 'test/fixtures/courses'
  const folder = folderWith({})
  cpSync(join(courses, 'screens'), folder, { recursive: true })
  writeFileSync(join(folder, '01-quorum', 'lesson.en.md'), lesson)
  appendFileSync(join(folder, '01-quorum', 'lab.yaml'), ['first', 'second'].map(questionOf).join(''))
  const window = await Window.open({ lab: 'quorum', course: relative(courses, folder) })
  await window.shows('more than half')
  window.press(key.right)
  await window.shows('Press a to answer, or S to skip')
  return window
}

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
