import { describe, expect, it } from 'vitest'
import type { ClusterFacts } from '../../src/checks/judge/evaluate.ts'
import { formatFullReport } from '../../src/cli/check/check-text.ts'
import { en } from '../../src/i18n/en/index.ts'
import { splitCells } from '../../src/render/terminal/cells.ts'
import { createPaint } from '../../src/render/terminal/paint.ts'
import { absent, given, solved, unknown } from '../checks/judge/facts.ts'
import { chinese, course, english, reportOn } from '../checks/judge/report-on.ts'

describe('a report for a terminal', () => {
  const plain = (facts: ClusterFacts, language = english, columns = 80) =>
    formatFullReport(
      { messages: language.messages, locale: language.locale, columns, paint: createPaint(false, true) },
      reportOn(facts, language),
      course.labs,
      language.values
    )

  const mixed = given(given(solved, 'controller1', { 'memcached.memory': 64 }), 'controller2', {
    'memcached.memory': 100
  })

  it('reads like this', () => {
    expect(plain(mixed)).toMatchInlineSnapshot(`
      "second  Second

      Serve
        passed   It runs  1/1
        FAILED   160 MB  0/2
          controller1 has 64 MB, not 160.

          found   memory limit in effect (MB): 64 (controller1); 100 (controller2)
          needed  160

      1 of 3 points: 1 passed, 1 failed"
    `)
  })

  it('reads like this in Chinese', () => {
    expect(plain(given(solved, 'controller2', { 'memcached.active': false }), chinese)).toMatchInlineSnapshot(`
      "second  第二个

      提供服务
        未通过  正在运行  0/1
          controller2 上的 memcached 停止了。

          查看  systemctl status memcached
          有 1 项检查在等待这一项。

        等待    160 MB  0/2

      得分 0，满分 3：1 项未通过，1 项等待"
    `)
  })

  it('tells the five outcomes apart without colour', () => {
    const marks = Object.values(en.check.outcomes)
    expect(new Set(marks.map((mark) => mark.toLowerCase())).size).toBe(5)
    expect(plain(solved)).toContain('passed')
    expect(plain(absent(solved, 'controller1', 'memcached'))).toContain('not yet')
    expect(plain(unknown(solved, 'controller1', 'time-out'))).toMatch(/ERROR.*\n +found +could not look/)
  })

  it.each([40, 80, 120])('fits %d columns', (columns) => {
    for (const language of [english, chinese]) {
      const lines = plain(mixed, language, columns).split('\n')
      const tooLong = lines.filter((line) => splitCells(line).reduce((sum, { width }) => sum + width, 0) > columns)
      expect(tooLong).toEqual([])
    }
  })
})
