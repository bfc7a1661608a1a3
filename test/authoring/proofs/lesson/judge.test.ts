import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { listCalls } from '../../../../src/authoring/proofs/lesson/host-block.ts'
import { judgeExperiments, judgePageEnd } from '../../../../src/authoring/proofs/lesson/page-end.ts'
import { listRecordedTargets } from '../../../../src/authoring/proofs/targets.ts'
import type { Release } from '../../../../src/base/release.ts'
import type { CheckResult } from '../../../../src/checks/judge/outcome.ts'
import type { CourseLab } from '../../../../src/course/course.ts'
import type { Page } from '../../../../src/course/lesson/lesson-steps.ts'
import type { JournalLine } from '../../../../src/progress/journal/journal-line.ts'
import { deviates } from '../../../checks/wording/plain.ts'
import { copyOf, editFile, replay } from '../copy.ts'

describe('a block for the lab host', () => {
  it('becomes calls of Quorate, without a shell', () =>
    expect(listCalls("quorate status\nquorate exec all -- sh -c 'date > /root/now'")).toEqual([
      ['status'],
      ['exec', 'all', '--', 'sh', '-c', 'date > /root/now']
    ]))

  it.each([
    'quorate solve ntp',
    'quorate goto haproxy',
    'quorate destroy --all',
    'quorate status; ls',
    'quorate exec all -- echo $(hostname)',
    'quorate status > file',
    'quorate check --junit file'
  ])('is refused if it says: %s', (text) => expect(listCalls(text)).toBeUndefined())
})

describe('the end of a page', () => {
  const typed = {
    kind: 'block',
    text: 'echo "port = [?{{port}}?]" >> /etc/a.conf',
    nodes: [],
    keepsGoing: false,
    line: 1
  } as const
  const first = { heading: 'First', task: 'first', steps: [typed], later: ['running'] }
  const second = { heading: 'Second', task: 'second', steps: [], later: [] }
  const judge = (done: Page[], id: string, task: string, outcome: string, more = {}) =>
    judgePageEnd(done, [{ id: `lab.${id}`, task, outcome, ...more } as CheckResult], { port: 81 }).map(
      ({ kind }) => kind
    )

  it.each(['fail', 'not-yet', 'blocked', 'error'])('is a fault if a check of an earlier task shows %s', (outcome) =>
    expect(judge([first, second], 'port', 'first', outcome)).toEqual(['check'])
  )

  it('lets a named check wait for one task, but not fail', () => {
    expect(judge([first], 'running', 'first', 'not-yet')).toEqual([])
    expect(judge([first], 'running', 'first', 'fail')).toEqual(['check'])
    expect(judge([first, second], 'running', 'first', 'not-yet')).toEqual(['check'])
  })

  it('is a fault if a block has run an experiment of a finished task, and it has failed last', () => {
    const checks = ['first', 'second'].map((task) => ({ id: `of-${task}`, task, tier: 'experiment' }))
    const lab = { id: 'lab', checks } as unknown as CourseLab
    const faultsOf = (...results: Record<string, string>[]) =>
      judgeExperiments(
        [first],
        lab,
        results.map((checks) => ({ event: 'checked', lab: 'lab', checks }) as JournalLine)
      ).map(({ check }) => check)
    expect(faultsOf({ 'of-first': 'fail', 'of-second': 'blocked' }, {})).toEqual(['lab.of-first'])
    expect(faultsOf({ 'of-first': 'fail' }, { 'of-first': 'pass', 'of-second': 'blocked' })).toEqual([])
    expect(faultsOf()).toEqual([])
  })

  it('lets a check of a later task blame the line of a package, but not one of the lesson', () => {
    const blaming = (line: string) => ({ findings: [deviates('controller1', '/etc/a.conf', [line])] })
    expect(judge([first], 'size', 'second', 'fail', blaming('size = 64'))).toEqual([])
    expect(judge([first], 'size', 'second', 'fail', blaming('port=81'))).toEqual(['complaint'])
  })
})

describe('the recorded proof of a lesson', () => {
  const statusAfter = async (change: (text: string) => string) => {
    const { course, lab } = copyOf('memcached')
    editFile(join(lab.folder, 'lesson.en.md'), (text) => {
      expect(change(text)).not.toBe(text)
      return change(text)
    })
    const { unrecorded, proof } = await replay(course, lab, ['lesson'])
    return { ok: proof.ok, changed: unrecorded.flatMap((fault) => (fault.kind === 'stale' ? fault.changed : [])) }
  }

  it('holds after a change of the prose, of a heading or of a sample of output', async () =>
    expect(
      await statusAfter(
        (text) =>
          `${text.replace('Every request', 'Each\n\nrequest').replace('## Lose one', '## Miss one')}\n## More\n\n\`\`\`output\nx\n\`\`\`\n`
      )
    ).toEqual({ ok: true, changed: [] }))

  it.each([
    ['a block', 'apt install -y memcached', 'apt install memcached'],
    ['the controllers of a block', '```sh each\napt update', '```sh controller1\napt update'],
    ['a file that an instruction writes', '-U 0\n```', '-U 1\n```'],
    ['an instruction', "sed -i '/^-m /d'", 'true']
  ])('is stale after a change of %s', async (_, before, after) =>
    expect(await statusAfter((text) => text.replace(before, after))).toEqual({ ok: false, changed: ['lesson'] })
  )

  it('belongs to the proof of its lab only where it was recorded', async () => {
    const { course, lab } = copyOf('memcached')
    const statesOn = async (release: Release) =>
      (await listRecordedTargets(course, [{ lab, named: [] }], { release }))[0]?.states
    expect(await statesOn(13)).toContain('lesson')
    expect(await statesOn(12)).not.toContain('lesson')
  })
})
