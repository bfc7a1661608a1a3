import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { listMetrics } from '../../../../src/probes/systems/prometheus/prometheus.ts'

it.each([
  ['vector(1)', []],
  ['max by (queue) (ready) > 2e3 and on (queue) consumers == bool 0', ['ready', 'consumers']],
  ['rate(job:errors{code=~"5.."}[5m] offset 1h) > 0', ['job:errors']],
  ['label_replace(nodes, "node", "$1", "exported_node", "(.*)")', ['nodes']],
  ['up == 0 unless on (node) planned', ['up']],
  ['absent(quorate == 1)', []],
  ['old_name > 0 or new_name > 0', []]
])('%s needs the metrics %j', (expression, metrics) => {
  expect(listMetrics(expression)).toEqual(metrics)
})

it('no value of a label is taken for a metric', async () => {
  await fc.assert(
    fc.property(fc.string(), (value) => {
      expect(listMetrics(`up{node=${JSON.stringify(value)}} == 0`)).toEqual(['up'])
    }),
    { seed: 1 }
  )
})
