import { afterEach, expect, it, vi } from 'vitest'
import { createProgress } from '../../src/cli/output/progress.ts'
import { en } from '../../src/i18n/en/index.ts'
import { createPaint } from '../../src/render/terminal/paint.ts'

afterEach(() => void vi.useRealTimers())

it('in a pipe, a long step is named again each minute, until something else is written', () => {
  vi.useFakeTimers()
  const lines: string[] = []
  const target = { write: (text: string) => void lines.push(text), columns: 80, live: false }
  const { report, clear } = createProgress(target, en, createPaint(false, true))
  for (let seconds = 0; seconds < 150; seconds += 10) {
    report({ step: 'install-packages', done: seconds / 150 })
    vi.advanceTimersByTime(10_000)
  }
  clear()
  vi.advanceTimersByTime(600_000)
  const step = lines[0]?.trim()
  expect(lines).toEqual([`${step}\n`, `${step} (1 min)\n`, `${step} (2 min)\n`])
})
