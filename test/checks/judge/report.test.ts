import { describe, expect, it } from 'vitest'
import { isNodeName, type NodeName } from '../../../src/base/topology.ts'
import type { ClusterFacts } from '../../../src/checks/judge/evaluate.ts'
import { createFactFormatter } from '../../../src/checks/judge/fact-formatter.ts'
import { toJunit } from '../../../src/checks/wording/junit.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { locales } from '../../../src/i18n/locales.ts'
import { zhCN } from '../../../src/i18n/zh-CN/index.ts'
import { facts as allFacts, getProbe } from '../../../src/probes/registry.ts'
import { absent, given, givenAll, solved, unknown } from './facts.ts'
import { chinese, reportOn } from './report-on.ts'

describe('a report', () => {
  it('counts points and sums up outcomes', () => {
    expect(reportOn(solved)).toMatchObject({
      outcome: 'pass',
      points: 3,
      possible: 3,
      durationMs: 100,
      labs: [
        {
          id: 'second',
          outcome: 'pass',
          checks: [
            { id: 'second.active', points: 1 },
            { id: 'second.memory', title: '160 MB' }
          ]
        }
      ]
    })
    expect(reportOn(given(solved, 'controller1', { 'memcached.memory': 64 }))).toMatchObject({
      outcome: 'fail',
      points: 1,
      possible: 3
    })
    expect(reportOn(absent(solved, 'controller3', 'memcached'))).toMatchObject({ outcome: 'not-yet', points: 0 })
    expect(reportOn(unknown(solved, 'controller3', 'time-out'))).toMatchObject({ outcome: 'error', points: 0 })
  })

  it('shows what was expected, seen and why, where it failed', () => {
    const [active, memory] = reportOn(given(solved, 'controller1', { 'memcached.memory': 64 })).labs[0]?.checks ?? []
    expect(active).toEqual({
      id: 'second.active',
      task: 'serve',
      title: 'It runs',
      outcome: 'pass',
      points: 1,
      possible: 1,
      durationMs: 12
    })
    expect(memory).toMatchObject({
      outcome: 'fail',
      expected: 'memory limit in effect (MB): 160',
      observed: 'memory limit in effect (MB): 64 (controller1)',
      evidence: [
        {
          node: 'controller1',
          command: expect.stringContaining('memcached.statistics'),
          excerpt: expect.stringContaining('STAT maxbytes')
        }
      ],
      diagnoses: [{ code: 'memcached.memory-default', message: 'controller1 has 64 MB, not 160.' }]
    })
  })

  it('says what is so on several controllers in a sentence that was written for one', () => {
    const messageOf = (...nodes: readonly NodeName[]): string | undefined => {
      const seen = nodes.reduce((facts, node) => given(facts, node, { 'memcached.memory': 64 }), solved)
      return reportOn(seen).labs[0]?.checks[1]?.diagnoses?.[0]?.message
    }
    expect(messageOf('controller2')).toBe('controller2 has 64 MB, not 160.')
    expect(messageOf('controller1', 'controller2')).toBe('controller1 (and controller2) has 64 MB, not 160.')
  })

  it('speaks Chinese as well', () => {
    const memory = reportOn(givenAll(solved, { 'memcached.memory': 64 }), chinese).labs[0]?.checks[1]
    expect(memory).toMatchObject({
      expected: '实际生效的内存上限（MB）：160',
      observed: '实际生效的内存上限（MB）：64（controller1、controller2）',
      diagnoses: [{ message: 'controller1、controller2 只有 64 MB，不是 160。' }]
    })
  })

  it('names the check that is in the way', () => {
    const [active, memory] = reportOn(given(solved, 'controller2', { 'memcached.active': false })).labs[0]?.checks ?? []
    expect(active).toMatchObject({
      outcome: 'fail',
      observed: 'memcached is active: no (controller2)',
      diagnoses: [{ code: 'memcached.stopped', look: 'systemctl status memcached' }]
    })
    expect(memory).toMatchObject({ outcome: 'blocked', blockedBy: 'second.active' })
    expect(memory).not.toHaveProperty('expected')
  })

  it('tells what could not be looked at from what is wrong', () => {
    const [active] = reportOn(unknown(solved, 'controller3', 'machine-frozen')).labs[0]?.checks ?? []
    expect(active).toMatchObject({
      outcome: 'error',
      observed: 'memcached is active: could not look: the machine is frozen (controller3)'
    })
    expect(active).not.toHaveProperty('evidence')
  })

  it('shows nothing of a controller as it is', () => {
    const evil = '\u001b]0;x\u0007\u001b[2J\u202e<b>"&'
    const facts = given(solved, 'controller1', { 'memcached.memory': 64 })
    const evidence = facts.controller1.memcached?.evidence
    const hostile: ClusterFacts = {
      ...facts,
      controller1: {
        ...facts.controller1,
        memcached: {
          facts: facts.controller1.memcached?.facts ?? { kind: 'absent' },
          evidence: { ...evidence, statistics: { command: 'nc', output: `${evil}\n`.repeat(100_000) } }
        }
      }
    }
    const memory = reportOn(hostile).labs[0]?.checks[1]
    expect(memory?.evidence?.[0]?.excerpt.split('\n')).toEqual([...Array(12).fill('<b>"&'), '…'])
  })
})

describe('the words', () => {
  it.each(locales)('have a value for every word that a fact can be, in %s', (locale) => {
    for (const { key, probe, type } of allFacts.values()) {
      const item = type.kind === 'list' ? type.of : type
      const words = item.kind === 'word' ? item.words : []
      for (const word of words.filter((one) => !isNodeName(one))) {
        expect(Object.keys(getProbe(probe).words[locale].values ?? {}), `${key} = ${word}`).toContain(word)
      }
    }
  })

  it('say every matcher', () => {
    const { matcher } = createFactFormatter(en, 'en')
    expect(matcher('memcached.bound', { not: 'everywhere' })).toBe('not every address (0.0.0.0)')
    expect(matcher('memcached.memory', { gte: 5 })).toBe('at least 5')
    expect(matcher('memcached.memory', { lte: 5 })).toBe('at most 5')
    expect(matcher('oslo.cacheBackend', { oneOf: ['a', 'b'] })).toBe('one of a, b')
    expect(matcher('memcached.activeState', { matches: '^1' })).toBe('text that matches /^1/')
    expect(matcher('memcached.answeredBy', { includes: 'controller1' })).toBe('with controller1 in it')
    expect(matcher('memcached.answeredBy', { not: { includes: 'controller1' } })).toBe('without controller1')
    expect(matcher('memcached.answeredBy', ['controller1', 'controller2'])).toBe('controller1, controller2')
    expect(matcher('memcached.answeredBy', [])).toBe('none')
    expect(matcher('memcached.active', true)).toBe('yes')
    expect(matcher('oslo.cacheServers', { same: true })).toBe('the same on all controllers')
    expect(createFactFormatter(zhCN, 'zh-CN').matcher('host.name', { distinct: true })).toBe('各控制节点互不相同')
  })
})

describe('a report as JUnit XML', () => {
  const writeJunit = (report: Parameters<typeof toJunit>[0]): string => toJunit(report, { messages: en, locale: 'en' })

  it('maps each outcome', () => {
    const xml = writeJunit(reportOn(given(solved, 'controller2', { 'memcached.active': false })))
    expect(xml).toMatch(
      /^<\?xml version="1.0" encoding="UTF-8"\?>\n<testsuites name="quorate" tests="2" failures="1" errors="0" skipped="1"/
    )
    expect(xml).toContain(
      '<testcase name="second.active: It runs" classname="second.serve" time="0.012"><failure message="memcached is stopped on controller2." type="memcached.stopped">'
    )
    expect(xml).toContain('<skipped message="blocked: second.active"/>')
    expect(writeJunit(reportOn(absent(solved, 'controller1', 'memcached')))).toContain('<skipped message="not-yet"/>')
    expect(writeJunit(reportOn(unknown(solved, 'controller1', 'time-out')))).toContain('<error message=')
    expect(writeJunit(reportOn(solved))).toContain('failures="0" errors="0" skipped="0"')
  })

  it('words a failure as the terminal does', () => {
    const xml = writeJunit(reportOn(given(solved, 'controller2', { 'memcached.memory': 64 })))
    expect(xml).toMatch(/<failure [^>]*>[^<]*found +[^<]*64[^<]*\nneeded +\S/)
  })

  it('is well-formed, whatever a text says', () => {
    const base = reportOn(given(solved, 'controller1', { 'memcached.memory': 64 }))
    const evil = '<&>"\'\u0000\u001b[1m\ud800\uffff]]>\n\t三'
    const hostile = {
      ...base,
      labs: base.labs.map((one) => ({
        ...one,
        checks: one.checks.map((check) => ({
          ...check,
          title: evil,
          observed: evil,
          diagnoses: [{ code: 'x', message: evil }],
          evidence: [{ node: 'controller1' as const, command: evil, excerpt: evil }]
        }))
      }))
    }
    const xml = writeJunit(hostile)
    // biome-ignore lint/suspicious/noControlCharactersInRegex: what XML may hold
    expect(xml).not.toMatch(/[^\x09\x0a\x20-\ud7ff\ue000-\ufffd]/)
    expect(xml.replace(/&(?:amp|lt|gt|quot|apos);/g, '')).not.toContain('&')
    const tags = xml.replace(/^<\?.*?\?>\n/, '').match(/<\/?[a-z]+(?: [a-z]+="[^"<]*")*\/?>|[<>]/g) ?? []
    expect(tags.filter((tag) => tag === '<' || tag === '>')).toEqual([])
    const depth = tags.reduce(
      (level, tag) => (tag.endsWith('/>') ? level : tag.startsWith('</') ? level - 1 : level + 1),
      0
    )
    expect(depth).toBe(0)
  })
})
