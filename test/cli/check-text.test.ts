import { describe, expect, it } from 'vitest'
import type { ClusterFacts } from '../../src/check/evaluate.ts'
import { checkText } from '../../src/cli/check-text.ts'
import { en } from '../../src/i18n/en/index.ts'
import { splitCells } from '../../src/terminal/cells.ts'
import { paintFor } from '../../src/terminal/paint.ts'
import { absent, given, solved, unknown } from '../check/facts.ts'
import { chinese, course, english, reportOn } from '../check/report-on.ts'

describe('a report for a terminal', () => {
  const plain = (facts: ClusterFacts, language = english, columns = 80) =>
    checkText(
      { messages: language.messages, locale: language.locale, columns, paint: paintFor(false, true) },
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
                 expected  memory limit in effect (MB): 160
                 observed  memory limit in effect (MB): 64 (controller1), 100
                           (controller2)
                 why       It is small.
                 cause     controller1 has 64 MB, not 160.
                 Read on controller1:
                   STAT maxbytes 167772160
                   STAT maxconns 2048
                   STAT inter 10.99.0.11
                   STAT evictions on
                   STAT curr_items 1110
                   STAT evictions 0
                 Read on controller2:
                   STAT maxbytes 167772160
                   STAT maxconns 2048
                   STAT inter 10.99.0.12
                   STAT evictions on
                   STAT curr_items 1105
                   STAT evictions 0

      1 of 3 points: 1 passed, 1 failed"
    `)
  })

  it('reads like this in Chinese', () => {
    expect(plain(given(solved, 'controller2', { 'memcached.active': false }), chinese)).toMatchInlineSnapshot(`
      "second  第二个

      提供服务
        未通过  正在运行  0/1
                应为  memcached 处于 active 状态：是
                实际  memcached 处于 active 状态：否（controller2）
                说明  必须运行。
                原因  controller2 上的 memcached 停止了。
                查看  systemctl status memcached
                在 controller2 上读到：
                  now 1799 (sh) R 1783 1782 0 0 -1 4194368 24 0 0 0 0 0 0 0 20 0 1 0 292467 2654208 114 18446744073709551615 93825547169792 93825547246521 140727691007456 0 0 0 0 0 65538 0 0 0 17 1 0 0 0 0 0 938255472…
                  Result=success
                  NRestarts=0
                  Environment=
                  ActiveState=active
                  SubState=running
                  DropInPaths=
                  UnitFileState=enabled
        等待    160 MB  0/2
                先要通过：正在运行

      得分 0，满分 3：1 项未通过，1 项等待"
    `)
  })

  it('tells the five outcomes apart without colour', () => {
    const marks = Object.values(en.check.outcomes)
    expect(new Set(marks.map((mark) => mark.toLowerCase())).size).toBe(5)
    expect(plain(solved)).toContain('passed')
    expect(plain(absent(solved, 'controller1', 'memcached'))).toContain('not yet')
    expect(plain(unknown(solved, 'controller1', 'time-out'))).toMatch(/ERROR.*\n.*expected.*could not look/s)
  })

  it.each([40, 80, 120])('fits %d columns', (columns) => {
    for (const language of [english, chinese]) {
      const lines = plain(mixed, language, columns).split('\n')
      const tooLong = lines.filter((line) => splitCells(line).reduce((sum, { width }) => sum + width, 0) > columns)
      // Output of a controller is shown as it is.
      expect(tooLong.filter((line) => !line.includes('STAT'))).toEqual([])
    }
  })
})
