import { expect, it } from 'vitest'
import type { Finding } from '../../src/check/finding.ts'
import { withKeysOfFindings } from '../../src/check/json.ts'
import { deviates, differs, hasNoEffect, inEffect, logs } from '../failure/plain.ts'

const [node, place] = ['controller2', '/etc/a.cnf'] as const

it('`--json` has each finding under the key that earlier versions had for it', () => {
  const located: Finding = { ...deviates(node, place, []), lines: [{ context: '[mysqld]', text: 'c = 3', number: 7 }] }
  const findings = [
    logs(node, 'no key'),
    differs(node, place, ['a = 1'], ['a = 2']),
    deviates(node, '/etc/mysql', [], ['[mysqld] b']),
    located,
    inEffect(node, place, { 4: 'd = 4' }),
    hasNoEffect(node, place, 'newer')
  ]
  expect(withKeysOfFindings({ findings })).toEqual({
    findings,
    ownWords: [{ node, command: 'journalctl', lines: ['no key'] }],
    differences: [{ from: 'others', node, place, here: ['a = 1'], there: ['a = 2'] }],
    settings: [
      { node, place: '/etc/mysql', lines: [], missing: ['[mysqld] b'] },
      { node, place, lines: ['[mysqld] c = 3'], missing: [] }
    ],
    positions: [{ node, file: place, line: '[mysqld] c = 3', number: 7, text: 'c = 3' }],
    options: [{ node, file: place, lines: ['4: d = 4'] }],
    files: [{ node, path: place, kind: 'newer', unit: 'mariadb' }]
  })
})
