import { expect, it } from 'vitest'
import { mapNodes, topologyOf } from '../../src/common/topology.ts'
import { explainerOf } from '../../src/compare/explainer.ts'
import { loadCourse } from '../../src/course/load/loader.ts'

const { labs } = await loadCourse('labs')

it('gives evidence to the experiment of the earliest task, although another one has run before it', () => {
  const score = { outcome: 'fail', points: 0, possible: 1, durationMs: 1 } as const
  const checks = (labs.find(({ id }) => id === 'rabbitmq')?.checks ?? [])
    .filter(({ id }) => ['delivers', 'minority-stops'].includes(id))
    .map(({ id, task }) => ({ ...score, id: `rabbitmq.${id}`, task, title: id }))
  const raw = mapNodes((node) => [['file', '/etc/hosts', '644 root:root', node === 'controller1' ? 'a' : 'b']])
  const explain = explainerOf({ labs, topology: topologyOf('10.77'), values: {}, raw, withoutSecrets: String })
  const results = explain({ ...score, labs: [{ ...score, id: 'rabbitmq', checks }] }).labs.flatMap((lab) => lab.checks)
  expect(results.map(({ title, findings }) => [title, findings?.some(({ source }) => source === 'others')])).toEqual([
    ['delivers', false],
    ['minority-stops', true]
  ])
})
