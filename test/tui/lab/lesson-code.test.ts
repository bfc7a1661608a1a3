import { expect, it } from 'vitest'
import { en } from '../../../src/i18n/en/index.ts'
import type { MarkdownPage } from '../../../src/markdown/render.ts'
import { nodeNames } from '../../../src/topology.ts'
import { withChosenCode } from '../../../src/tui/lab/lesson-code.ts'

it('says above the chosen block on which controllers it was typed', () => {
  const page = { columns: 60, paint: (_: string, text: string) => text } as MarkdownPage
  const lesson = {
    rows: ['', 'uptime', ''],
    code: [{ kind: undefined, first: 1, last: 1, text: 'uptime', machines: nodeNames }]
  }
  const [above] = withChosenCode(
    lesson,
    { section: 0, code: 0, typedOn: { '0 0 uptime': ['controller3', 'controller1'] } },
    page,
    en.tui.code
  )
  expect(above).toContain('each controller (typed on 1, 3) ←')
})
