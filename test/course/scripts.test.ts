import { expect, it } from 'vitest'
import { presentScript } from '../../src/course/scripts.ts'

it("a reader sees a mistake's script without its preamble, and its comment in one language", () => {
  const script = '#!/bin/bash\r\n# It is\r\n# stopped.\r\n# zh-CN: 已停止。\r\nset -euo pipefail\r\n\r\nstop\r\n'
  expect(presentScript(script, 'en')).toBe('# It is\n# stopped.\nstop')
  expect(presentScript(script, 'zh-CN')).toBe('# 已停止。\nstop')
  expect(presentScript('# Only English.\nstop\n', 'zh-CN')).toBe('# Only English.\nstop')
})
