import { describe, expect, it } from 'vitest'
import type { CheckResult, Outcome } from '../../../src/checks/judge/outcome.ts'
import { addCheckStates, getShownOutcome, getTaskState, type TaskWork } from '../../../src/checks/judge/task-state.ts'
import { deviates, logs } from '../wording/plain.ts'

const names = ['install', 'form', 'fence'] as const
type Given = readonly [Outcome, Partial<TaskWork>?, Partial<CheckResult>?]

/** A lab with one check in each task. */
const judge = (...given: readonly Given[]) =>
  addCheckStates(
    given.map(([outcome, , more], at) => {
      const id = names[at] ?? ''
      return { id, task: id, title: id, outcome, points: 0, possible: 1, durationMs: 0, ...more }
    }),
    given.map(([, work], at) => ({
      id: names[at] ?? '',
      typed: 'nothing',
      isSolved: false,
      passedBefore: [],
      waiting: [],
      ...work
    }))
  )
const statesOf = (...given: readonly Given[]) => judge(...given).map(({ state }) => state)

describe('a task whose check fails', () => {
  it('is not begun while the learner types the blocks of an earlier page', () =>
    expect(statesOf(['pass', { typed: 'all' }], ['fail'], ['fail'])).toEqual(['passed', 'not-begun', 'not-begun']))

  it('is under way between two of its blocks, even if its service logs errors', () => {
    const logging = { findings: [logs('controller1', 'cannot set the clock')] }
    expect(statesOf(['fail', { typed: 'some' }, logging])).toEqual(['under-way'])
  })

  it.each(['fail', 'not-yet'] as const)('has failed with the outcome %s once all its blocks have run', (outcome) =>
    expect(judge([outcome, { typed: 'all' }]).map(getShownOutcome)).toEqual(['fail'])
  )

  it('is still under way after its last block while the system makes progress', () => {
    const underWay = { kind: 'time-left', message: '' } as const
    expect(statesOf(['fail', { typed: 'all' }, { underWay }])).toEqual(['under-way'])
  })

  it('has failed if a block is missing on a controller, but not while that block is being typed on each', () => {
    const block = { id: 'a', page: 2 }
    const missing = { ...logs('controller3'), source: 'missing-block', task: 'install', block, ranOn: [] } as const
    const statesAfter = (lastBlock: string) =>
      statesOf(['not-yet', { typed: 'some', lastBlock }, { findings: [missing] }])
    expect([statesAfter('a'), statesAfter('b')]).toEqual([['under-way'], ['failed']])
  })

  it('has failed if the learner has left it for a later task', () =>
    expect(statesOf(['fail', { typed: 'some' }], ['fail', { typed: 'some' }])).toEqual(['failed', 'under-way']))

  it.each(['fail', 'not-yet'] as const)('has failed with the outcome %s if it has passed before', (outcome) =>
    expect(statesOf(['pass'], [outcome, { typed: 'some', passedBefore: ['form'] }])).toEqual(['passed', 'failed'])
  )

  it('may wait for the next task where the lesson says so, and no longer', () => {
    const stopped: Given = ['not-yet', { typed: 'all', passedBefore: ['install'], waiting: ['install'] }]
    expect(statesOf(stopped, ['fail', { typed: 'some' }])[0]).toBe('under-way')
    expect(statesOf(stopped, ['fail', { typed: 'all' }])[0]).toBe('failed')
  })

  it('is under way for somebody who works by hand, until a service reports an error', () => {
    expect(statesOf(['fail'], ['fail'])).toEqual(['under-way', 'not-begun'])
    const logging: Given = ['fail', {}, { findings: [logs('controller1', 'unknown option')] }]
    expect(statesOf(logging, logging)).toEqual(['failed', 'not-begun'])
  })

  it('has failed if the reference solution has done it', () =>
    expect(statesOf(['fail', { isSolved: true }])).toEqual(['failed']))

  it.each([
    [false, 0],
    [true, 1]
  ])('is explained by a missing setting only if no later task is open (solved: %s)', (isSolved, count) => {
    const findings = [deviates('controller1', '/etc/nova/nova.conf', [], ['[DEFAULT] transport_url'])]
    const [first] = judge(['fail', { typed: 'all' }, { findings }], ['fail', { isSolved }])
    expect(first?.findings).toHaveLength(count)
  })
})

it.each([
  ['not-begun', ['pass', 'not-yet'], []],
  ['passed', ['pass'], ['pass']],
  ['experiments-left', ['pass'], ['not-yet']],
  ['failed', ['pass'], ['fail']],
  ['not-begun', [], ['not-yet']]
] as const)('a task is %s with the checks %j and the experiments %j', (state, checks, experiments) => {
  const judged = (outcomes: readonly Outcome[]) => outcomes.map((outcome) => ({ outcome }))
  expect(getTaskState(judged(checks), judged(experiments))).toBe(state)
})
