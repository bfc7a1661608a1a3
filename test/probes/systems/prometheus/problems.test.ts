import { describe, expect, it } from 'vitest'
import { notRun } from '../../../../src/probes/probe.ts'
import { readProblems } from '../../../../src/probes/systems/prometheus/problems.ts'

const known = 'label: job\nlabel: status\nlabel: alertname\njob: queues\n'
const findEmpty = (query: string, more = '') =>
  readProblems({ exitCode: 0, output: known + more }, [{ name: 'InStandby', query }]).emptySelectors

describe('a selector', () => {
  it('matches nothing with an unknown job, label or alert', () => {
    expect(findEmpty('up{job="rabbit",host="a"}')).toEqual(['job="rabbit"', 'host="a"'])
    expect(findEmpty('up', 'matcher: alert="InStandby"\nmatcher: alertname="Standby"')).toHaveLength(2)
  })

  it('may wait for a value that only a fault brings, or use a label that a rule makes', () => {
    expect(findEmpty('nodes{job="queues",status="standby"}', 'matcher: alertname="InStandby"')).toEqual([])
    expect(findEmpty('label_replace(up, "host", "$1", "job", "(.*)")', 'matcher: host="a"')).toEqual([])
  })

  it('is not judged in a submission that has no list of labels', () => {
    expect(readProblems(notRun, [{ name: 'Down', query: 'up{job="rabbit"}' }]).emptySelectors).toEqual([])
  })
})
