import { expect, it } from 'vitest'
import { maskAnyFile } from '../../../src/base/secrets/redact.ts'
import { buildTopology, mapNodes } from '../../../src/base/topology.ts'
import { createExplainer } from '../../../src/checks/causes/explainer.ts'
import { decodeSetup } from '../../../src/probes/setup/setup.ts'
import { loadSharedCourse } from '../../support/shared-course.ts'

const { labs } = await loadSharedCourse('labs')

it('gives evidence to the experiment of the earliest task, although another one has run before it', () => {
  const score = { outcome: 'fail', points: 0, possible: 1, durationMs: 1 } as const
  const checks = (labs.find(({ id }) => id === 'rabbitmq')?.checks ?? [])
    .filter(({ id }) => ['delivers', 'minority-stops'].includes(id))
    .map(({ id, task }) => ({ ...score, id: `rabbitmq.${id}`, task, title: id }))
  const raw = mapNodes((node) => [['file', '/etc/hosts', '644 root:root', node === 'controller1' ? 'a' : 'b']])
  const explain = createExplainer({ labs, topology: buildTopology('10.77'), values: {}, raw, withoutSecrets: String })
  const results = explain({ ...score, labs: [{ ...score, id: 'rabbitmq', checks }] }).labs.flatMap((lab) => lab.checks)
  expect(results.map(({ title, findings }) => [title, findings?.some(({ source }) => source === 'others')])).toEqual([
    ['delivers', false],
    ['minority-stops', true]
  ])
})

it('calls no line missing that may stand in the unread end of a long file', () => {
  const score = { outcome: 'fail', points: 0, possible: 1, durationMs: 1 } as const
  const { id = '', task = '' } = labs.find((lab) => lab.id === 'memcached')?.checks[0] ?? {}
  const check = { ...score, id: `memcached.${id}`, task, title: id, failedOn: ['controller1'] } as const
  const hex = (text: string): string => Buffer.from(text).subarray(0, 32_768).toString('hex')
  const listMissing = (text: string): readonly string[] => {
    const raw = mapNodes((node) =>
      decodeSetup(`file ${hex('/etc/memcached.conf')} 00 ${hex(node === 'controller1' ? text : '-m 64\n')}`)
    )
    const explain = createExplainer({
      labs,
      topology: buildTopology('10.77'),
      values: {},
      raw,
      withoutSecrets: maskAnyFile
    })
    const [result] = explain({ ...score, labs: [{ ...score, id: 'memcached', checks: [check] }] }).labs
    const lines = result?.checks[0]?.findings?.flatMap((found) => found.lines) ?? []
    return lines.flatMap((line) => (line.isMissing ? line.text : []))
  }
  expect(listMissing('# a comment\n')).toEqual(['-m 64'])
  expect(listMissing(`${'# a comment\n'.repeat(3000)}-m 64\n`)).toEqual([])
})
