import { describe, expect, it, vi } from 'vitest'
import type { LabResult } from '../../../src/checks/judge/outcome.ts'
import type { CourseLab } from '../../../src/course/course.ts'
import type { LabRun, TestbedConnection } from '../../../src/testbed/connection/connection.ts'
import { noLiveState } from '../../../src/testbed/live/live-state.ts'
import { createAccess } from '../../../src/tui/frame/machines.ts'
import { makeTrigger } from '../../../src/tui/frame/trigger.ts'
import { chooseCheckPause, watchLab } from '../../../src/tui/lab/watch.ts'

const noLive = {
  subscribe: () => () => undefined,
  getState: () => noLiveState,
  setShown: () => undefined,
  setLabRows: () => undefined,
  askNow: () => undefined
}

const lab = { id: 'galera' } as CourseLab

const resultOf = (...outcomes: readonly LabResult['outcome'][]): LabResult => {
  const checks = outcomes.map((outcome, index) => ({
    id: `galera.${index}`,
    task: 'look',
    title: '',
    outcome,
    points: 0,
    possible: 1,
    durationMs: 0
  }))
  return { id: 'galera', outcome: 'fail', points: 0, possible: 1, checks }
}

/** Watches with machines that do as they are told, until something has happened; what happened, in order. */
const watch = async (
  {
    check = async () => resultOf('fail'),
    live = noLive
  }: { check?: () => Promise<LabResult>; live?: TestbedConnection['live'] },
  isDone: (events: readonly string[]) => boolean,
  isTyping: () => boolean = () => false
) => {
  const events: string[] = []
  const stop = new AbortController()
  const say = (event: string): void => {
    events.push(event)
    if (isDone(events)) stop.abort()
  }
  const prepared: TestbedConnection = {
    begin: async ({ id }) => say(`begin ${id}`),
    check: async () => ({
      result: await check(),
      note: async () => {
        say('note')
        return true
      },
      findRemarks: async () => []
    }),
    experiment: () => Promise.reject(new Error('no experiment')),
    beginFaults: () => Promise.reject(new Error('no faults')),
    openShell: () => Promise.reject(new Error('no shell')),
    [Symbol.asyncDispose]: async () => say('close'),
    live,
    commandLog: { note: () => undefined, subscribe: () => () => undefined, getState: () => ({}) }
  }
  await watchLab({
    machines: createAccess(async () => {
      say('open')
      return prepared
    }),
    lab,
    locale: 'en',
    pause: 1,
    recheck: makeTrigger(),
    isTyping,
    signal: stop.signal,
    onKeeping: () => undefined,
    onResult: ({ checks }) => say(`result ${checks.map(({ outcome }) => outcome).join()}`),
    onNoted: () => say('noted'),
    onProblem: (error) => say(`problem ${error instanceof Error ? error.message : ''}`)
  })
  return events
}

const count = (events: readonly string[], event: string): number => events.filter((one) => one === event).length

describe('watching the checks of a lab', () => {
  it('shows, but does not journal, a run in which a check turns red while this machine is overloaded', async () => {
    let runs = 0
    const check = async () => resultOf(++runs === 1 ? 'pass' : 'error', runs < 4 ? 'fail' : 'not-yet')
    const live = { ...noLive, getState: () => ({ ...noLiveState, isOverloaded: runs < 4 }) }
    const events = await watch({ check, live }, (all) => count(all, 'noted') === 2)
    expect(events.slice(2)).toEqual([
      'result pass,fail',
      'note',
      'noted',
      'result error,fail',
      'result error,fail',
      'result error,not-yet',
      'note',
      'noted'
    ])
  })

  it('opens the lab once, then looks again and again', async () => {
    const events = await watch({}, (all) => count(all, 'result fail') === 3)
    expect(events.slice(0, 5)).toEqual(['open', 'begin galera', 'result fail', 'note', 'noted'])
    expect(count(events, 'open')).toBe(1)
    expect(count(events, 'begin galera')).toBe(1)
  })

  it('writes down what changed, not every look', async () => {
    const check = vi.fn(async () => resultOf(check.mock.calls.length > 3 ? 'pass' : 'fail'))
    const events = await watch({ check }, (all) => count(all, 'result pass') === 3)
    expect(count(events, 'noted')).toBe(2)
  })

  it('reaches for the machines again after they failed', async () => {
    const check = vi.fn(async () => {
      if (check.mock.calls.length === 2) throw new Error('gone')
      return resultOf('fail')
    })
    const events = await watch({ check }, (all) => count(all, 'result fail') === 2)
    const from = events.indexOf('problem gone')
    expect(events.slice(from, from + 4)).toEqual(['problem gone', 'close', 'open', 'result fail'])
    expect(count(events, 'open')).toBe(2)
  })

  it('does not look while somebody types', async () => {
    const events: string[] = []
    const check = async () => {
      events.push('look')
      return resultOf('fail')
    }
    const typing = [true, true, false]
    const isTyping = (): boolean => {
      events.push('asked')
      return typing.shift() ?? false
    }
    await watch({ check }, (all) => count(all, 'result fail') === 2, isTyping)
    expect(events.slice(0, 5)).toEqual(['look', 'asked', 'asked', 'asked', 'look'])
  })

  it('says nothing of a run that was called off', async () => {
    const stop = new AbortController()
    const events: string[] = []
    const running = Promise.withResolvers<LabRun>()
    const begun = Promise.withResolvers<void>()
    const machines = {
      begin: async () => undefined,
      [Symbol.asyncDispose]: async () => undefined
    } as unknown as TestbedConnection
    const watching = watchLab({
      machines: createAccess(async () =>
        Object.assign(machines, {
          check: () => {
            begun.resolve()
            return running.promise
          }
        })
      ),
      lab,
      locale: 'en',
      pause: 1,
      recheck: makeTrigger(),
      isTyping: () => false,
      signal: stop.signal,
      onKeeping: () => undefined,
      onResult: () => events.push('result'),
      onNoted: () => events.push('noted'),
      onProblem: () => events.push('problem')
    })
    await begun.promise
    stop.abort()
    running.reject(new Error('aborted'))
    await watching
    expect(events).toEqual([])
  })
})

describe('a trigger', () => {
  it('ends the pause that is under way, or the next one at once', async () => {
    const trigger = makeTrigger()
    const { signal } = new AbortController()
    const waiting = trigger.wait(60_000, signal)
    trigger.fire()
    expect(await waiting).toBe(true)
    trigger.fire()
    trigger.fire()
    expect(await trigger.wait(60_000, signal)).toBe(true)
  })

  it('pauses no longer than it was told, and not at all once the signal has aborted', async () => {
    const trigger = makeTrigger()
    expect(await trigger.wait(1, new AbortController().signal)).toBe(false)
    expect(await trigger.wait(60_000, AbortSignal.abort())).toBe(false)
  })
})

describe('access to the machines', () => {
  it('is opened once for all who ask, and again after it was dropped', async () => {
    const close = vi.fn(async () => undefined)
    const open = vi.fn(async () => ({ [Symbol.asyncDispose]: close }) as unknown as TestbedConnection)
    const access = createAccess(open)
    expect(await access.get()).toBe(await access.get())
    await access.drop()
    expect(close).toHaveBeenCalledOnce()
    await access.get()
    expect(open).toHaveBeenCalledTimes(2)
  })

  it('is tried again after it could not be opened', async () => {
    const open = vi.fn(async (): Promise<TestbedConnection> => Promise.reject(new Error('no engine')))
    const access = createAccess(open)
    await expect(access.get()).rejects.toThrow('no engine')
    await access.drop()
    await expect(access.get()).rejects.toThrow('no engine')
    expect(open).toHaveBeenCalledTimes(2)
  })
})

it('the pause between two runs is half the time without a change, from ten seconds to five minutes', () => {
  const seconds = [0, 20, 60, 400, 7200].map((quiet) => chooseCheckPause(quiet * 1000, 10_000) / 1000)
  expect(seconds).toEqual([10, 10, 30, 200, 300])
})
