import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { readAgentErrors, readFatalError } from '../../../../src/probes/systems/pacemaker/journal.ts'

/** A fence device without `ssl_insecure`, and then an address without its agent. Both were mended. */
const journal = readFileSync('test/fixtures/pacemaker/agent-errors.txt', 'utf8')
const until = (text: string) => ({
  output: journal.slice(0, journal.indexOf('\n', journal.lastIndexOf(text))),
  exitCode: 0
})

describe('the errors of agents', () => {
  it('name an agent that is not installed', () => {
    expect(readAgentErrors(until('Not installed'), ['vip']).join()).toContain('IPaddr2: No such file or directory')
  })

  it('have the reason of a fence agent', () => {
    const [first] = readAgentErrors(until('fence-controller3 on controller2: Error'), ['fence-controller3'])
    expect(first).toContain('CERTIFICATE_VERIFY_FAILED')
  })

  it('are forgotten after an operation that worked', () => {
    expect(readAgentErrors({ output: journal, exitCode: 0 }, ['fence-controller3', 'vip'])).toEqual([])
  })
})

it('a fatal error of Pacemaker counts until its next start', () => {
  const fenced = ' crit: We were allegedly just fenced by controller1 for controller3!\n'
  const start = ' notice: Starting Pacemaker 3.0.0\n'
  expect(readFatalError({ output: start + fenced, exitCode: 0 })).toMatch(/^We were allegedly just fenced/)
  expect(readFatalError({ output: fenced + start, exitCode: 0 })).toBeUndefined()
})
