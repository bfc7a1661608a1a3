import { stripVTControlCharacters } from 'node:util'
import { expect, it } from 'vitest'
import { nodeNames } from '../../../src/base/topology.ts'
import { en } from '../../../src/i18n/en/index.ts'
import type { MarkdownPage } from '../../../src/render/markdown/render.ts'
import { createPaint } from '../../../src/render/terminal/paint.ts'
import { markChosenCode, renderWithCode } from '../../../src/tui/lab/lesson-code.ts'

it('says above the chosen block on which controllers it was typed', () => {
  const page = { columns: 60, paint: (_: string, text: string) => text } as MarkdownPage
  const lesson = {
    rows: ['', 'uptime', ''],
    code: [{ kind: undefined, first: 1, last: 1, text: 'uptime', machines: nodeNames }]
  }
  const [above] = markChosenCode(
    lesson,
    0,
    [{ runOn: [], failedOn: [], typedOn: ['controller1', 'controller3'] }],
    page,
    en.tui.code
  )
  expect(above).toContain('each controller (typed on 1, 3) ←')
})

it('keeps the controller above the block that follows the chosen one', () => {
  // With colours, two blocks share the line between them.
  const page = { columns: 60, paint: createPaint(true, true) }
  const lesson = renderWithCode(
    'Join:\n\n```sh controller2\njoin\n```\n\n```sh controller3\njoin\n```\n',
    page,
    en.tui.code
  )
  const rows = markChosenCode(lesson, 0, [], page, en.tui.code)
  expect(stripVTControlCharacters(rows.join('\n'))).toMatch(/controller2 ←.*\njoin\n── controller3 ─+\njoin/)
})
