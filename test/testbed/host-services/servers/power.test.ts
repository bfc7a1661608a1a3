import { beforeEach, describe, expect, it } from 'vitest'
import { createPower, type Power, resetTypes } from '../../../../src/testbed/host-services/servers/power.ts'
import { Switches } from './switches.ts'

let switches: Switches
let power: Power
beforeEach(() => {
  switches = new Switches()
  power = createPower(switches)
})

const reset = (type: (typeof resetTypes)[number], node: 'controller1' | 'controller2' = 'controller2') =>
  power.reset(node, type, 'controller1')

describe('the state of the power', () => {
  it.each([
    ['running', 'On'],
    ['frozen', 'On'],
    ['stopped', 'Off'],
    ['absent', 'Off']
  ] as const)('of a machine that is %s is %s', async (state, expected) => {
    switches.states.set('controller2', state)
    expect(await power.stateOf('controller2')).toBe(expected)
  })

  it('is not «Off» because the engine cannot tell', async () => {
    switches.states.set('controller2', 'unknown')
    await expect(power.stateOf('controller2')).rejects.toMatchObject({ code: 'controller-state-unknown' })
  })

  it('is not «Off» because the engine does not answer', async () => {
    switches.absences = ['engine-not-running']
    await expect(power.stateOf('controller2')).rejects.toMatchObject({ code: 'engine-not-running' })
  })
})

describe('a power action', () => {
  it.each([
    ['ForceOff', ['stop at-once controller2']],
    ['GracefulShutdown', ['stop gracefully controller2']],
    ['GracefulRestart', ['stop gracefully controller2', 'start controller2']],
    ['ForceRestart', ['stop at-once controller2', 'start controller2']],
    ['PowerCycle', ['stop at-once controller2', 'start controller2']],
    ['On', []]
  ] as const)('%s on a running machine does %j', async (type, calls) => {
    expect(await reset(type)).toBe('done')
    expect(switches.calls).toEqual(calls)
  })

  it('succeeds if the machine is in that state already: Off when off, On when on or frozen', async () => {
    switches.states.set('controller2', 'stopped')
    expect(await reset('ForceOff')).toBe('done')
    switches.states.set('controller2', 'frozen')
    expect(await reset('On')).toBe('done')
    expect(switches.calls).toEqual([])
  })

  it('records no start of a machine that is on', async () => {
    await reset('On')
    expect(switches.noted).toEqual([])
  })

  it('switches off a frozen machine and starts a stopped one', async () => {
    switches.states.set('controller2', 'frozen')
    await reset('ForceOff')
    await reset('On')
    expect(switches.calls).toEqual(['stop at-once controller2', 'start controller2'])
  })

  it('ForceOff is performed if the engine cannot tell whether the machine runs', async () => {
    switches.states.set('controller2', 'unknown')
    expect(await reset('ForceOff')).toBe('done')
    expect(switches.calls).toEqual(['stop at-once controller2'])
  })

  it.each(['ForceOff', 'GracefulShutdown', 'PowerCycle'] as const)(
    '%s is not done while the machine may still run, and nothing is switched on after it',
    async (type) => {
      switches.onChanged = (node) => switches.states.set(node, 'unknown')
      expect(await reset(type)).toBe('failed')
      expect(switches.calls).toHaveLength(1)
      expect(switches.failures).toMatchObject([{ code: 'controller-state-unknown' }])
    }
  )

  it('waits until the engine can tell the state again', async () => {
    switches.engineLimit = 10_000
    switches.states.set('controller2', 'unknown')
    switches.onQuery = () => switches.states.set('controller2', 'stopped')
    expect(await power.stateOf('controller2')).toBe('Off')
  })

  it('is recorded with client, time, outcome and duration', async () => {
    switches.onChange = (call) => {
      if (call.startsWith('start')) throw new Error('no room')
    }
    await reset('PowerCycle')
    expect(switches.noted).toEqual([
      {
        at: expect.stringMatching(/^\d{4}-\d\d-\d\dT.*Z$/),
        controller: 'controller2',
        action: 'PowerCycle',
        by: 'controller1',
        outcome: 'failed',
        durationMs: expect.any(Number)
      }
    ])
    expect(switches.failures).toEqual([new Error('no room')])
  })

  it('closes its connection to the engine in all cases', async () => {
    switches.onChange = () => Promise.reject(new Error('refused'))
    await reset('ForceOff')
    await power.stateOf('controller1')
    expect(switches.open).toBe(0)
  })

  it('is performed even if it cannot be recorded', async () => {
    const unable = createPower({
      ...switches,
      engineLimit: 0,
      operationLimit: 0,
      record: () => Promise.reject(new Error('disk full'))
    })
    expect(await unable.reset('controller2', 'ForceOff', 'controller1')).toBe('done')
    expect(switches.failures).toEqual([new Error('disk full')])
  })

  it('waits while the engine restarts', async () => {
    switches.engineLimit = 10_000
    switches.absences = ['engine-not-running']
    expect(await reset('ForceOff')).toBe('done')
  })

  it('fails at once if the engine refuses', async () => {
    switches.engineLimit = 10_000
    switches.absences = ['engine-refused']
    expect(await reset('ForceOff')).toBe('failed')
  })
})

describe('while Quorate itself works on the machines, a power action', () => {
  it('is performed after the snapshot was saved', async () => {
    switches.operationLimit = 10_000
    switches.work = ['saving', 'none']
    expect(await reset('ForceOff')).toBe('done')
    expect(switches.calls).toEqual(['stop at-once controller2'])
  })

  it('waits for the end of a rollback if it comes from the lab host', async () => {
    switches.operationLimit = 10_000
    switches.work = ['restoring', 'none']
    expect(await power.reset('controller2', 'ForceOff', '10.77.0.1')).toBe('done')
  })

  it('is refused during a rollback if it comes from a controller', async () => {
    switches.operationLimit = 10_000
    switches.work = ['restoring', 'none']
    expect(await reset('ForceOff')).toBe('refused')
    expect(switches.calls).toEqual([])
    expect(switches.noted).toMatchObject([{ outcome: 'refused' }])
  })

  it.each(resetTypes)(
    '%s is refused and changes nothing if the lab is being removed, or the operation does not end',
    async (type) => {
      switches.operationLimit = 10_000
      switches.work = ['ending']
      expect(await reset(type)).toBe('refused')
      switches.operationLimit = 0
      switches.work = ['saving']
      expect(await reset(type)).toBe('refused')
      expect(switches.calls).toEqual([])
      expect(await power.stateOf('controller2')).toBe('On')
    }
  )

  it('does not switch on what it switched off a moment before the lab ends', async () => {
    switches.onChange = () => {
      switches.work = ['ending']
    }
    expect(await reset('PowerCycle')).toBe('refused')
    expect(switches.calls).toEqual(['stop at-once controller2'])
  })
})

describe('several power actions', () => {
  /** Holds every change back until it is released. */
  const held = () => {
    const releases: (() => void)[] = []
    switches.onChange = () => new Promise<void>((resolve) => releases.push(resolve))
    return {
      count: () => releases.length,
      release: () => releases.shift()?.()
    }
  }

  it('on one machine are performed one after another, in the order of the requests', async () => {
    const changes = held()
    const first = reset('ForceOff')
    const second = reset('On')
    await expect.poll(changes.count).toBe(1)
    expect(switches.calls).toEqual(['stop at-once controller2'])
    changes.release()
    expect(await first).toBe('done')
    await expect.poll(changes.count).toBe(1)
    expect(switches.calls).toEqual(['stop at-once controller2', 'start controller2'])
    changes.release()
    expect(await second).toBe('done')
  })

  it('on two machines do not wait for each other', async () => {
    const changes = held()
    const both = [reset('ForceOff', 'controller1'), reset('ForceOff', 'controller2')]
    await expect.poll(changes.count).toBe(2)
    changes.release()
    changes.release()
    expect(await Promise.all(both)).toEqual(['done', 'done'])
  })

  it('have a limited queue, and are over when the machine is idle', async () => {
    const changes = held()
    const many = Array.from({ length: 40 }, () => reset('PowerCycle'))
    await expect.poll(changes.count).toBe(1)
    switches.onChange = () => undefined
    changes.release()
    await power.idle()
    const outcomes = await Promise.all(many)
    expect(outcomes.filter((outcome) => outcome === 'busy').length).toBeGreaterThan(20)
    expect(outcomes.filter((outcome) => outcome === 'done').length).toBeGreaterThan(3)
  })

  it('continue after a failure', async () => {
    switches.onChange = (call) => {
      if (call.startsWith('stop')) throw new Error('no')
    }
    expect(await Promise.all([reset('ForceOff'), reset('On')])).toEqual(['failed', 'done'])
  })
})
