import { expect, it } from 'vitest'
import { inScreenOrder, withDifferences, withSettings } from '../../src/compare/explain.ts'
import { loadCourse } from '../../src/course/load/loader.ts'

const { labs } = await loadCourse('labs')

/** The checks that get one difference which may explain each of these failures. */
const explainedOf = (...ids: readonly string[]) => {
  const score = { outcome: 'fail', points: 0, possible: 1, durationMs: 1 } as const
  const checks = (labs.find(({ id }) => id === 'rabbitmq')?.checks ?? [])
    .filter(({ id }) => ids.includes(id))
    .map(({ id, task }) => ({ ...score, id: `rabbitmq.${id}`, task, title: id }))
  const difference = { from: 'others', node: 'controller1', place: '/etc/a', here: ['a'], there: [] } as const
  const report = inScreenOrder(labs, { ...score, labs: [{ ...score, id: 'rabbitmq', checks }] }, (sorted) =>
    withDifferences(sorted, () => [difference])
  )
  const results = report.labs.flatMap((lab) => lab.checks)
  expect(results.map(({ id }) => id)).toEqual(checks.map(({ id }) => id))
  return results.filter(({ differences }) => differences).map(({ title }) => title)
}

it('gives evidence to the experiment of the earliest task, although another one has run before it', () => {
  expect(explainedOf('delivers', 'minority-stops')).toEqual(['minority-stops'])
})

it.each([
  ['fail', undefined],
  ['not-yet', undefined],
  ['pass', ['[DEFAULT] transport_url']]
] as const)('takes a missing setting for the work of a later task that is open (%s)', (outcome, missing) => {
  const score = { outcome: 'fail', points: 0, possible: 1, durationMs: 1 } as const
  const partition = { ...score, id: 'rabbitmq.one-cluster', task: 'cluster', title: 'One cluster' }
  const checks = [partition, { ...score, id: 'rabbitmq.all-brokers', task: 'access', title: 'All brokers', outcome }]
  const lacking = {
    node: 'controller1',
    place: '/etc/nova/nova.conf',
    lines: [],
    missing: ['[DEFAULT] transport_url']
  } as const
  const { labs: results } = withSettings({ ...score, labs: [{ ...score, id: 'rabbitmq', checks }] }, () => [[lacking]])
  expect(results[0]?.checks[0]?.settings?.[0]?.missing).toEqual(missing)
})
