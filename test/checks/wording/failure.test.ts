import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { splitSentences } from '../../../src/base/text/sentences.ts'
import { nodeNames } from '../../../src/base/topology.ts'
import { compareWithPassedSetup } from '../../../src/checks/causes/differences.ts'
import { createFactFormatter } from '../../../src/checks/judge/fact-formatter.ts'
import { describeFailure, type FailedCheck } from '../../../src/checks/wording/failure.ts'
import { markDifference, markMentioned } from '../../../src/checks/wording/marks.ts'
import { fitFailure, layOutFailure } from '../../../src/checks/wording/rows.ts'
import { listFactChecks } from '../../../src/course/course.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { loadMessages } from '../../../src/i18n/locale.ts'
import { measureWidth } from '../../../src/render/terminal/cells.ts'
import { createPaint } from '../../../src/render/terminal/paint.ts'
import { loadSharedCourse } from '../../support/shared-course.ts'
import { deviates, differs, hasNoEffect, inEffect, linked } from './plain.ts'

const language = { messages: en, locale: 'en' } as const
const node = 'controller2'
const seeded = { seed: 78, numRuns: 60 }
const show = (check: FailedCheck, rows = 100, columns = 76) => {
  const page = { messages: en, columns, paint: createPaint(false, true), isPane: true }
  return layOutFailure(fitFailure(describeFailure(linked(check), language), rows, page), page).join('\n')
}
const changed = (here: string[], there: string[]) => ({
  findings: [differs(node, '/etc/a.conf', here, there)].filter(Boolean)
})

describe('a failure', () => {
  it('of an experiment has the lines of the remarks, and does not say that no cause was found', () => {
    const remark = {
      id: 'abcde',
      kind: 'changed',
      nodes: nodeNames,
      place: '/etc/a.conf',
      line: 'expires = 60'
    } as const
    const failed = { observed: 'lost', expected: 'kept', stepsPassed: 2, logCommand: 'journalctl' }
    expect(show(failed)).toContain('no cause')
    expect(show({ ...failed, remarks: [remark] })).toMatch(
      /^(?!.*no cause).*No check has judged this: \/etc\/a.conf.*expires = 60/s
    )
  })

  it('has the cause, the marked line, the values and one command, and names all three controllers once', () => {
    const message = `It listens on 127.0.0.1 on ${en.check.concerned(nodeNames)}. Nobody reaches it. That is the default.`
    expect(
      show({
        diagnoses: [{ code: 'a.b', message, nodes: nodeNames, look: 'ss -ltn' }],
        findings: nodeNames.map((name) => inEffect(name, '/etc/a.conf', { 9: '-p 80', 49: '-l 127.0.0.1' })),
        mismatches: [{ name: 'address', found: [{ value: 'loopback', nodes: nodeNames }], needed: 'management' }],
        evidence: [{ node, command: 'probe', excerpt: 'raw output' }]
      }).split('\n')
    ).toEqual([
      'It listens on 127.0.0.1 on all three controllers. Nobody reaches it.',
      '',
      '/etc/a.conf:',
      ' 49 | -l 127.0.0.1',
      '    |    ^^^^^^^^^',
      '',
      'found   address: loopback',
      'needed  management',
      'note    That is the default.',
      'look    ss -ltn'
    ])
  })

  it('shows a hidden password as one, and not as a template', () => {
    expect(show(changed(['url = a:{{dbPassword}}@host {{end}}'], []))).toContain('a:***(dbPassword)@host {{end}}')
  })

  it('has the line that explains a symptom before that symptom', () => {
    const findings = [deviates(node, '/etc/rabbitmq/rabbitmq-env.conf', ['USE_LONGNAME=true'])]
    const diagnoses = [{ code: 'a.b', message: 'It is a cluster of one.', symptom: true }] as const
    expect(show({ findings, diagnoses })).toMatch(/USE_LONGNAME.*cluster of one/s)
  })

  it('has even a symptom before the lines in effect, which may all be right', () => {
    const findings = [inEffect(node, '/etc/a.conf', { 3: 'check inter 2s' })]
    const diagnoses = [{ code: 'a.b', message: 'A server is down.', fallback: true }] as const
    expect(show({ findings, diagnoses })).toMatch(/^A server is down.*inter 2s/s)
  })

  it('does not explain a cause of all three controllers by a line of one', () => {
    const diagnoses = [{ code: 'a.b', message: `The user is missing on ${en.check.concerned(nodeNames)}.` }] as const
    expect(show({ ...changed(['ticks = 11'], ['ticks = 10']), diagnoses })).not.toContain('ticks')
  })

  it('leaves out what the controllers of a split cluster have not replicated', () => {
    const findings = [differs(node, 'grants', [], ['GRANT ALL TO nova'])]
    const diagnoses = [{ code: 'a.b', message: `${node} is a cluster of one.` }] as const
    expect(show({ findings, diagnoses })).not.toContain('GRANT')
  })

  it('begins with a file that nothing reads', () => {
    const findings = [hasNoEffect(node, '/etc/chrony.conf', 'misplaced')]
    expect(show({ findings, diagnoses: [{ code: 'a.b', message: 'It uses the pool.' }] })).toMatch(
      /^\/etc\/chrony.conf on controller2 is not read/
    )
  })

  it('never shows a changed line as a removed one, however little room it has', () => {
    const names = ['keystone', 'placement', 'cinder', 'glance', 'nova', 'neutron']
    const describeAt = (port: number, order: string[]) => ({ identity: order.map((name) => `${name} = ${port}`) })
    const before = { at: '2027-01-02T00:00:00Z', description: describeAt(1, names.toReversed()) }
    const findings = compareWithPassedSetup(node, describeAt(2, names), before, () => true)
    for (let rows = 1; rows < 20; rows += 1) {
      const text = show({ findings }, rows)
      const [now = [], earlier] = [2, 1].map((port) => names.filter((name) => text.includes(`${name} = ${port}`)))
      expect(now.length).toBeGreaterThan(0)
      expect(earlier).toEqual(now)
      expect(text).toContain(`(and ${2 * (names.length - now.length)} more lines)`)
    }
  })

  it('fits its columns and has no control characters, whatever a file contains', async () => {
    const line = fc.string({ unit: fc.constantFrom(...'ab =,\t\n\u001b\u0007中'), maxLength: 150, size: 'max' })
    await fc.assert(
      fc.property(line, line, (here, there) => {
        for (const row of show(changed([here], [there]), 100, 40).split('\n')) {
          expect(measureWidth(row)).toBeLessThanOrEqual(40)
          expect(row).not.toMatch(/\p{Cc}/u)
        }
      }),
      seeded
    )
  })

  it('makes no command from the name of a file that a shell would interpret', () => {
    expect(show({ findings: [inEffect(node, '/etc/a;reboot', { 1: 'a' })] })).not.toContain('look')
  })
})

describe('the mark', () => {
  it.each([
    ['server a 10.0.0.1:9200 check', 'server a 10.0.0.1:3306 check', '9200'],
    ['server a check backup', 'server a check', 'backup'],
    ['alow all', 'allow all', 'alow']
  ])('of "%s" beside "%s" is under "%s"', (line, other, word) => {
    expect(line.slice(...markDifference(line, other)!)).toBe(word)
  })

  it('is under a host with its port, where both were found', () => {
    expect(markMentioned('servers = a:11211', { found: 'a:11211', needed: '', errors: '' })).toEqual([10, 17])
  })

  it('is missing where two words could be meant, or where the value is the needed one', () => {
    expect(markMentioned('bind 10.0.0.1:80', { found: '10.0.0.1 80', needed: '', errors: '' })).toBeUndefined()
    expect(markMentioned('-m 128', { found: 'the file has 128', needed: '128', errors: '' })).toBeUndefined()
  })
})

describe('sentences', () => {
  it('do not end in a quotation or in the name of a file', () => {
    expect(splitSentences('a.conf says «No. Stop.» here. Why? 它停了。是的')).toHaveLength(4)
  })

  it('are the whole text together', async () => {
    const text = fc.string({ unit: fc.constantFrom(...'a .。«»`"()') })
    await fc.assert(
      fc.property(text, (whole) => splitSentences(whole).join('') === whole),
      seeded
    )
  })
})

it.each(['en', 'zh-CN'] as const)('each statement that the course expects has its opposite in %s', async (locale) => {
  const format = createFactFormatter(await loadMessages(locale), locale)
  const expected = (await loadSharedCourse('labs')).labs
    .flatMap(listFactChecks)
    .flatMap((check) => Object.entries(check.expect))
  const facts = expected.flatMap(([fact, matcher]) => (matcher === true ? fact : []))
  expect(facts.length).toBeGreaterThan(50)
  expect(facts.filter((fact) => format.statement(fact, false).startsWith(format.name(fact)))).toEqual([])
})
