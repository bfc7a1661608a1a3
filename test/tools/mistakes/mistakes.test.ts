import { describe, expect, it } from 'vitest'
import { buildTopology } from '../../../src/base/topology.ts'
import { readPages } from '../../../src/course/lesson/lesson-steps.ts'
import { drawValues } from '../../../src/course/variables.ts'
import { requireCourseLab } from '../../../src/progress/study/study.ts'
import { original } from '../../authoring/proofs/copy.ts'
import { drawMistakes, listNamed, mistakeKinds } from './draw.ts'
import { findChanges } from './inventory.ts'
import { judgeScreen, listTouched } from './judge.ts'

describe('the mistakes of a seed', async () => {
  const values = drawValues(original.file.variables, 'seed', buildTopology('10.77'))
  const pages = await readPages(requireCourseLab(original, 'pacemaker'))
  const steps = pages.flatMap((page) => (page.task === 'membership' ? page.steps : []))
  const runs = Array.from({ length: 60 }, (_, seed) => drawMistakes(steps, values, String(seed)))

  it('are the same each time', () => expect(drawMistakes(steps, values, '3')).toEqual(runs[3]))

  it('are one to three, of every kind', () => {
    expect(new Set(runs.map(({ mistakes }) => mistakes.length))).toEqual(new Set([1, 2, 3]))
    expect(new Set(runs.flatMap(({ mistakes }) => mistakes.map(({ kind }) => kind)))).toEqual(new Set(mistakeKinds))
  })

  it('are really in the steps, and leave every address in the networks of the lab', () => {
    for (const run of runs) {
      const text = run.steps.map((step) => ('text' in step ? step.text : '')).join('\n')
      for (const { typo } of run.mistakes) if (typo) expect(text).toContain(typo[1])
      expect(text.match(/\d+(?:\.\d+){3}/g)?.filter((address) => !/^10\.77\.[01]\./.test(address)) ?? []).toEqual([])
    }
  })
})

type Places = Record<string, string>

describe('the changes of a run', () => {
  const inventory = (first: Places, second: Places, third: Places) => ({
    controller1: first,
    controller2: second,
    controller3: third
  })
  const key = (hash: string) => ({ '/etc/corosync/authkey': hash })

  const fromEmpty = (...places: Parameters<typeof inventory>) => ({
    before: inventory({}, {}, {}),
    after: inventory(...places)
  })

  it('include a file that is missing', () =>
    expect(findChanges(fromEmpty({}, { '/etc/a': '1' }, {}), fromEmpty({}, {}, {}))).toEqual([
      { node: 'controller2', place: '/etc/a' }
    ]))

  it('include a new key only where a controller does not share it', () =>
    expect(findChanges(fromEmpty(key('a'), key('a'), key('a')), fromEmpty(key('b'), key('b'), key('c')))).toEqual([
      { node: 'controller3', place: '/etc/corosync/authkey' }
    ]))

  it('leave out a unit that the boot before the page has started', () => {
    const booted = inventory({ 'logd.service': 'running' }, {}, {})
    expect(findChanges(fromEmpty({}, {}, {}), { before: booted, after: booted })).toEqual([])
  })
})

describe('a screen', () => {
  const touched = listTouched(
    [{ kind: 'word', line: 1, nodes: ['controller2'], typo: ['listeners', 'listners'] }],
    { files: [], units: [] },
    [
      { node: 'controller2', place: '/etc/rabbitmq/rabbitmq.conf' },
      { node: 'controller2', place: 'rabbitmq-server.service' }
    ]
  )
  const harmless = [{ node: 'controller2', file: '/etc/rabbitmq/rabbitmq.conf', line: 'log.level = info' }] as const

  it.each([
    ['points', 'rabbitmq.conf on controller2 cannot be read.'],
    ['points', 'Unknown variable listners.tcp'],
    ['points', 'RabbitMQ on controller2 has failed.'],
    ['vague', 'The cluster has two members.'],
    ['innocent', 'RabbitMQ on controller1 has failed.'],
    ['innocent', 'controller2 differs in /etc/mysql/my.cnf'],
    ['innocent', 'controller2 differs in /etc/rabbitmq/rabbitmq.conf: log.level = info']
  ])('is judged as «%s» if it says: %s', (verdict, first) =>
    expect(judgeScreen({ first, screen: first }, touched, harmless)).toBe(verdict)
  )

  it.each([
    'found   RabbitMQ on controller2 has one member\nnote    Quorate has found no cause.',
    'found   members: 1 (controller2)\nlook    journalctl -u rabbitmq-server',
    'found   members: 1 (controller2)\nlook\ncat /etc/rabbitmq/rabbitmq.conf'
  ])('is vague if it has no cause, or names the place only in its command: %j', (screen) =>
    expect(judgeScreen({ first: '', screen }, touched, harmless)).toBe('vague')
  )

  it('points to a restart that was left out, although it names a file that is right', () => {
    const mistakes = [{ kind: 'skip', line: 7, nodes: ['controller2'] }] as const
    const block = { kind: 'run', line: 7, nodes: ['controller2'], text: 'systemctl restart memcached' } as const
    const first = 'memcached on controller2 has not been restarted since /etc/memcached.conf was changed.'
    expect(judgeScreen({ first, screen: first }, listTouched(mistakes, listNamed([block], mistakes), []), [])).toBe(
      'points'
    )
  })

  it.each([
    ['points', 'The fence device fence-controller2 cannot log in.'],
    ['vague', 'The resource vip is stopped.']
  ])('is judged as «%s» after a mistake in one resource if it says: %s', (verdict, first) => {
    const changes = [{ node: 'controller1', place: 'resource fence-controller2' }] as const
    expect(judgeScreen({ first, screen: first }, listTouched([], { files: [], units: [] }, changes), [])).toBe(verdict)
  })

  it('begins with an innocent place even if the right one follows', () =>
    expect(judgeScreen({ first: '/etc/hosts differs', screen: '/etc/hosts differs. rabbitmq.conf' }, touched, [])).toBe(
      'innocent'
    ))
})
