import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { type NodeName, nodeNames } from '../../../src/base/topology.ts'
import type { Channel, ChannelAnswer, MachineState } from '../../../src/engines/engine.ts'
import { readSample } from '../../../src/probes/live/sample.ts'
import { queries } from '../../../src/probes/live/systems.ts'
import { LiveCluster } from '../../../src/testbed/live/live.ts'
import { keepEarlierAnswers } from '../../../src/testbed/live/live-state.ts'
import { outputOf, sampleFor } from '../../probes/live/recorded.ts'
import { nonce, topology } from '../../probes/recorded.ts'

vi.mock('../../../src/probes/live/sample.ts', { spy: true })

/** A controller's reaction to a query. */
type Behaviour = 'answers' | 'says nothing' | 'refuses' | 'hangs at the door' | 'talks nonsense'

/** Controllers without machines, which answer as told. */
const pretend = () => {
  const behaviour: Record<NodeName, Behaviour> = {
    controller1: 'answers',
    controller2: 'answers',
    controller3: 'answers'
  }
  const states: Record<NodeName, MachineState> = {
    controller1: 'running',
    controller2: 'running',
    controller3: 'running'
  }
  const asked: { node: NodeName; script: string; at: number }[] = []
  const open = new Set<Channel>()
  let underWay = 0
  let most = 0
  const log = { inspected: 0, opened: 0, most: () => most, vip: 'controller1' as NodeName }

  const openChannel = async (node: NodeName): Promise<Channel> => {
    if (behaviour[node] === 'hangs at the door') return new Promise(() => undefined)
    if (behaviour[node] === 'refuses') throw new Error('the machine is stopped')
    log.opened += 1
    const waiting = new Set<(answer: ChannelAnswer) => void>()
    const channel: Channel = {
      ask: (script) => {
        if (!open.has(channel)) return Promise.resolve({ kind: 'silent', reason: 'closed' })
        asked.push({ node, script, at: Date.now() })
        const mark = /echo "(\w{32}) begin machine"/.exec(script)?.[1] ?? ''
        if (behaviour[node] === 'refuses') return Promise.resolve({ kind: 'silent', reason: 'closed' })
        if (behaviour[node] === 'talks nonsense') return Promise.resolve({ kind: 'output', text: 'sh: cannot fork' })
        underWay += 1
        most = Math.max(most, underWay)
        return new Promise((resolve) => {
          const settle = (answer: ChannelAnswer): void => {
            if (!waiting.delete(settle)) return
            underWay -= 1
            resolve(answer)
          }
          waiting.add(settle)
          if (behaviour[node] === 'answers') {
            const text = outputOf(node, {}, { vip: log.vip === node }).replaceAll(nonce, mark)
            setTimeout(() => settle({ kind: 'output', text }), 20)
          } else {
            setTimeout(() => settle({ kind: 'silent', reason: 'time-out' }), 10_000)
          }
        })
      },
      [Symbol.dispose]: () => {
        open.delete(channel)
        for (const settle of waiting) settle({ kind: 'silent', reason: 'closed' })
      }
    }
    open.add(channel)
    return channel
  }
  const inspect = async () => {
    log.inspected += 1
    return nodeNames.map((name) => ({ name, state: states[name], addresses: [] }))
  }
  const identity = {
    id: '0123abcd',
    topology,
    release: 13 as const,
    size: 'small' as const,
    generations: { controller1: 1, controller2: 1, controller3: 1 }
  }
  return { behaviour, states, asked, open, log, controllers: { identity, openChannel, inspect } }
}

const start = (slowness = 1, mayRest = false, isOverloaded = () => false) => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-live-'))
  const machines = pretend()
  const fencing = join(folder, 'fencing.jsonl')
  const activity = join(folder, 'activity')
  const live = new LiveCluster({
    controllers: machines.controllers,
    slowness,
    fencing,
    isOverloaded,
    ...(mayRest && { activity })
  })
  live.setShown(true)
  const stop = new AbortController()
  const run = live.run(stop.signal)
  onTestFinished(() => {
    stop.abort()
    rmSync(folder, { recursive: true })
  })
  const kinds = () => live.getState().events.map(({ change }) => change.kind)
  return {
    ...machines,
    live,
    stop,
    run,
    fencing,
    activity,
    kinds,
    node: (name: NodeName) => live.getState().nodes[name]
  }
}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setImmediate', 'Date'] })
})
afterEach(() => {
  vi.useRealTimers()
})

const pass = (milliseconds: number): Promise<unknown> => vi.advanceTimersByTimeAsync(milliseconds)

describe('the live cluster', () => {
  it('reports a bug of a parser as a defect, and calls no controller silent for it', async () => {
    const { live, node, kinds } = start()
    await pass(500)
    vi.mocked(readSample).mockImplementation(() => {
      throw new TypeError('a bug')
    })
    onTestFinished(() => void vi.mocked(readSample).mockReset())
    await pass(10_000)
    expect(live.getState().defect).toMatchObject({ kind: 'defect', cause: { message: 'a bug' } })
    expect(nodeNames.map((name) => node(name).kind)).toEqual(['unseen', 'unseen', 'unseen'])
    expect(kinds()).toEqual([])
    vi.mocked(readSample).mockReset()
    await pass(2000)
    expect(node('controller1').kind).toBe('answering')
  })

  it('knows all about three controllers within the first second', async () => {
    const { live, node } = start()
    await pass(500)
    for (const name of nodeNames)
      expect(node(name)).toMatchObject({
        kind: 'answering',
        sample: { answers: { corosync: { quorum: { votes: 3 } } } }
      })
    expect(live.getState().events).toEqual([])
  })

  it('asks each controller once a second over one channel, and dear queries seldom', async () => {
    const { asked, log } = start()
    await pass(500)
    asked.length = 0
    await pass(12_000)
    const own = asked.filter(({ node }) => node === 'controller1')
    expect(own.length).toBeGreaterThanOrEqual(11)
    expect(own.length).toBeLessThanOrEqual(13)
    expect(log.opened).toBe(3)
    expect(log.most()).toBeLessThanOrEqual(3)
    const with_ = (program: string) => own.filter(({ script }) => script.includes(program)).length
    expect(with_('corosync-quorumtool')).toBe(own.length)
    expect(with_('crm_mon')).toBeLessThanOrEqual(4)
    expect(with_('crm_mon')).toBeGreaterThanOrEqual(2)
  })

  it('asks seldom while nobody looks, half as often on a slow machine, and at once when somebody looks again', async () => {
    const hidden = start()
    await pass(500)
    hidden.live.setShown(false)
    await pass(1000)
    hidden.asked.length = 0
    await pass(20_000)
    expect(hidden.asked.length).toBeLessThanOrEqual(3 * 5)
    hidden.asked.length = 0
    hidden.live.setShown(true)
    await pass(100)
    expect(hidden.asked).toHaveLength(3)
    hidden.stop.abort()

    const slow = start(2)
    await pass(500)
    slow.asked.length = 0
    await pass(12_000)
    expect(slow.asked.length).toBeLessThanOrEqual(3 * 7)
  })

  it('asks daemons seldom while nothing changes, and one member in turn for the whole cluster', async () => {
    const { asked } = start()
    await pass(25_000)
    asked.length = 0
    await pass(20_000)
    const about = (program: string) => asked.filter(({ script }) => script.includes(program))
    expect(asked.length).toBeGreaterThanOrEqual(3 * 19)
    expect(about('corosync-quorumtool').length).toBeLessThanOrEqual(3 * 4)
    expect(about('crm_mon').length).toBeLessThanOrEqual(5)
    expect(new Set(about('crm_mon').map(({ node }) => node)).size).toBe(3)
  })

  it('asks a third as often after half a minute without a key or a change, and as before with the next key', async () => {
    const { asked, live } = start(1, true)
    await pass(35_000)
    asked.length = 0
    await pass(18_000)
    expect(asked.length).toBeLessThanOrEqual(3 * 7)
    asked.length = 0
    live.setShown(true, true)
    await pass(18_000)
    expect(asked.length).toBeGreaterThanOrEqual(3 * 17)
  })

  it('tells when another command has worked on the controllers', async () => {
    const { activity, live } = start(1, true)
    vi.useRealTimers()
    await vi.waitFor(() => expect(live.getState().at).toBeGreaterThan(0), 5000)
    expect(live.getState().activeAt).toBeUndefined()
    writeFileSync(activity, '')
    await vi.waitFor(() => expect(live.getState().activeAt).toBeGreaterThan(0), 5000)
  })

  it('asks all daemons within a second after a sign of a change', async () => {
    const { asked, log } = start()
    await pass(25_000)
    log.vip = 'controller2'
    const at = Date.now()
    await pass(2000)
    const after = asked.filter(({ script, at: when }) => when >= at && script.includes('corosync-quorumtool'))
    expect(new Set(after.map(({ node }) => node)).size).toBe(3)
    expect(after[0]?.at).toBeLessThanOrEqual(at + 1100)
  })

  it('asks next to nothing while nobody looks', async () => {
    const { asked, live } = start()
    await pass(25_000)
    live.setShown(false)
    await pass(1000)
    asked.length = 0
    await pass(50_000)
    expect(asked.length).toBeLessThanOrEqual(3 * 11)
    expect(asked.filter(({ script }) => script.includes('timeout')).length).toBeLessThanOrEqual(3 * 2)
  })

  it('tells within three seconds of a controller that stops answering, and shows the others meanwhile', async () => {
    const { behaviour, states, node, live, kinds } = start()
    await pass(5500)
    behaviour.controller2 = 'says nothing'
    states.controller2 = 'frozen'
    let shown = 0
    live.subscribe(() => {
      shown += 1
    })
    await pass(3000)
    expect(node('controller2')).toMatchObject({ kind: 'silent', machine: 'frozen' })
    expect(node('controller1').kind).toBe('answering')
    expect(shown).toBeGreaterThanOrEqual(3)
    expect(kinds()).toEqual(['power'])
    behaviour.controller2 = 'answers'
    await pass(12_000)
    expect(node('controller2')).toMatchObject({ kind: 'answering' })
    expect(kinds()).toEqual(['power', 'answers'])
  })

  it('says that this machine is overloaded, and does not call a late controller silent for it', async () => {
    const { behaviour, node, live, kinds } = start(1, false, () => true)
    await pass(5500)
    behaviour.controller2 = 'says nothing'
    await pass(8000)
    expect([node('controller2').kind, kinds(), live.getState().isOverloaded]).toEqual(['answering', [], true])
  })

  it('tells at once of a machine whose channel closes and cannot be opened again', async () => {
    const { behaviour, states, node, log } = start()
    await pass(1500)
    behaviour.controller3 = 'refuses'
    states.controller3 = 'stopped'
    await pass(1200)
    expect(node('controller3')).toMatchObject({ kind: 'silent', machine: 'stopped' })
    const before = log.inspected
    await pass(10_000)
    expect(log.inspected - before).toBeLessThanOrEqual(2)
  })

  it('tries once more where a channel has closed', async () => {
    const { open, node, log, kinds } = start()
    await pass(1500)
    for (const channel of open) channel[Symbol.dispose]()
    await pass(2000)
    expect(nodeNames.map((name) => node(name).kind)).toEqual(['answering', 'answering', 'answering'])
    expect(log.opened).toBe(6)
    expect(kinds()).toEqual([])
  })

  it('takes nonsense for silence, and waits for nobody at the door', async () => {
    const { behaviour, node } = start()
    behaviour.controller1 = 'talks nonsense'
    behaviour.controller2 = 'hangs at the door'
    await pass(5000)
    expect(node('controller1').kind).toBe('silent')
    expect(node('controller3').kind).toBe('answering')
  })

  it('tells what moved', async () => {
    const { log, live, kinds } = start()
    await pass(1500)
    log.vip = 'controller2'
    await pass(1500)
    expect(kinds()).toContain('vip')
    expect(live.getState().events).toContainEqual(
      expect.objectContaining({ change: { kind: 'vip', from: ['controller1'], to: ['controller2'] } })
    )
  })

  it('tells what the virtual BMC did', async () => {
    const { fencing, live, kinds } = start()
    vi.useRealTimers()
    await vi.waitFor(() => expect(live.getState().at).toBeGreaterThan(0), 5000)
    const action = { at: new Date().toISOString(), controller: 'controller3', action: 'ForceOff', by: 'controller1' }
    writeFileSync(fencing, `${JSON.stringify({ ...action, outcome: 'done', durationMs: 900 })}\n`)
    await vi.waitFor(() => expect(kinds()).toEqual(['fenced']), 5000)
  })

  it('lets go of everything at the end, whatever hangs', async () => {
    const { behaviour, open, stop, run, asked } = start()
    await pass(1500)
    behaviour.controller1 = 'says nothing'
    behaviour.controller2 = 'hangs at the door'
    for (const channel of [...open].slice(1, 2)) channel[Symbol.dispose]()
    await pass(1500)
    stop.abort()
    await run
    expect(open.size).toBe(0)
    const before = asked.length
    await pass(5000)
    expect(asked).toHaveLength(before)
  })

  it('does not begin where it was called off before', async () => {
    const { controllers, asked } = pretend()
    const live = new LiveCluster({ controllers, slowness: 1, fencing: '/nowhere' })
    await live.run(AbortSignal.abort())
    expect(asked).toEqual([])
  })
})

it('a daemon that answers too late keeps its earlier answer, and other news is kept', () => {
  const before = sampleFor('controller1')
  const { id, system, name } = queries.find((one) => typeof before.answers[one.system][one.name] === 'object')!
  const after = sampleFor('controller1', { [id]: { text: '', exitCode: 124 } }, { vip: !before.machine.holdsVip })
  expect(after.answers[system][name]).toBe('silent')
  expect(keepEarlierAnswers(before, after)).toEqual({ ...after, answers: before.answers })
})
