import { expect, it } from 'vitest'
import type { FactJudgement } from '../../../src/checks/judge/evaluate.ts'
import { createFactFormatter } from '../../../src/checks/judge/fact-formatter.ts'
import { findNearMiss } from '../../../src/checks/judge/near-miss.ts'
import { createCheckWording } from '../../../src/checks/judge/script-words.ts'
import { makeFocusedExcerpt } from '../../../src/checks/judge/text.ts'
import { check } from './facts.ts'
import { english } from './report-on.ts'

it.each([
  ['openstack', 'OpenStack', 'case'],
  ['my_cloud', '"my-cloud";', 'stray-character'],
  [{ includes: 'openstack' }, ['guest', 'openstack '], 'stray-character'],
  [{ oneOf: ['a.b', 'c.d'] }, 'C.d', 'case'],
  [['controller1', 'controller2'], ['controller1', 'controller3'], undefined],
  ['10.7.70.1', '10.77.0.1', undefined],
  [{ not: 'name' }, 'Name', undefined]
])('for %j, the value %j is a near miss: %s', (matcher, value, kind) => {
  expect(findNearMiss(matcher, value)?.kind).toBe(kind)
})

it('the evidence of a long output has the lines that a fact was read from', () => {
  const output = [...Array.from({ length: 40 }, (_, at) => `other_${at}\t1`), 'wsrep_cluster_size\t2'].join('\n')
  expect(makeFocusedExcerpt(output, ['galera.clusterSize'], [])).toBe('wsrep_cluster_size\t2\n…')
  expect(makeFocusedExcerpt(output, ['galera.ready'], [])).toMatch(/^other_0/)
})

it.each([
  [{ includes: 'HEARTBEAT=180' }, 'the line «HEARTBEAT="180"»', 'the line «HEARTBEAT=180»'],
  [{ includes: 'LOG_LEVEL=debug' }, 'no similar line', 'the line «LOG_LEVEL=debug»'],
  [{ not: { includes: 'NAME=one' } }, 'the line «NAME=one»', 'no line «NAME=one»']
])('a check of the lines of a file for %j shows only the nearest line', (matcher, found, needed) => {
  const fact = 'content(/etc/default/etcd).lines'
  const words = createCheckWording(
    createFactFormatter(english.messages, 'en'),
    check('beat', { [fact]: matcher }),
    english
  )
  const state = { kind: 'value', value: ['# A comment', 'NAME=one', 'HEARTBEAT="180"', 'ELECTION=1800'] } as const
  const judged = { fact, matcher, state, outcome: 'fail' } as FactJudgement
  expect([words.found(judged), words.matcher(fact, matcher)]).toEqual([found, needed])
})
