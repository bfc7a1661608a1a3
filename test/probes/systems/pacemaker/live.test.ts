import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { nodeNames } from '../../../../src/base/topology.ts'
import { pacemakerLive } from '../../../../src/probes/systems/pacemaker/live.ts'

const solved = readFileSync('test/fixtures/pacemaker/reach.controller3.crm_mon.0.txt', 'utf8')
const thirdCopy = /<resource id="reach"[^>]*>\s*<node name="controller3"[^>]*>/
const cluster = pacemakerLive.cluster!

const viewOf = (output: string) =>
  cluster.view({ cluster: pacemakerLive.queries.cluster.read({ output, exitCode: 0 }) })!

describe.each([
  ['still counts as started', 'Started'],
  ['is being stopped', 'Stopping']
])('a failed copy of a clone that %s', (_, role) => {
  const failed = viewOf(
    solved.replace(thirdCopy, (copy) =>
      copy.replace('failed="false"', 'failed="true"').replace('"Started"', `"${role}"`)
    )
  )

  it('leaves the other copies green in the live view', () => {
    const row = cluster.rows(failed).find(({ title }) => title === 'reach')!
    expect(nodeNames.map((node) => row.cell(node, false)?.tone)).toEqual(['good', 'good', 'bad'])
  })

  it('is reported for its own controller only, and so is its new start', () => {
    const changes = [...cluster.changes(viewOf(solved), failed), ...cluster.changes(failed, viewOf(solved))]
    expect(changes.filter(({ phrase }) => phrase.key === 'resourceBecame')).toMatchObject([
      { nodes: ['controller3'], phrase: { state: 'failed' } },
      { nodes: ['controller3'], phrase: { state: 'started' } }
    ])
  })
})

describe('a start that has failed', () => {
  const status = readFileSync('test/fixtures/pacemaker/failed-start.controller1.crm_mon.0.txt', 'utf8')
  const tonesOf = (output: string) => {
    const row = cluster.rows(viewOf(output)).find(({ title }) => title === 'haproxy')!
    return nodeNames.map((node) => row.cell(node, false)?.tone)
  }

  it('is marked on the controllers that Pacemaker avoids because of it', () => {
    expect(tonesOf(status)).toEqual(['good', 'bad', 'bad'])
  })

  it('is not marked while Pacemaker still tries again', () => {
    expect(tonesOf(status.replaceAll('fail-count="1000000"', 'fail-count="1"'))).toEqual(['good', undefined, undefined])
  })
})
