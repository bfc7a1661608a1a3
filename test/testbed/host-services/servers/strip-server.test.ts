import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { createOutlets, type Outlets } from '../../../../src/testbed/host-services/servers/outlets.ts'
import { createPower } from '../../../../src/testbed/host-services/servers/power.ts'
import type { Listener } from '../../../../src/testbed/host-services/servers/service.ts'
import { listenForOutlets } from '../../../../src/testbed/host-services/servers/strip-server.ts'
import { Switches } from './switches.ts'

/** A loopback address for this run: others may run these tests at the same time. */
const address = `127.${1 + (process.pid % 250)}.8.2`
const port = 18_913

let switches: Switches
let outlets: Outlets
let strangers: string[]
let server: Listener
beforeEach(async () => {
  switches = new Switches()
  outlets = createOutlets(createPower(switches))
  strangers = []
  const onUnauthorised = (by: string) => strangers.push(by)
  server = await listenForOutlets(
    { user: 'admin', password: 'secret', outlets, nameOf: () => 'controller1', onUnauthorised },
    address,
    port
  )
})
afterEach(() => server.close())

const ask = async (query = '', credentials = 'admin:secret') => {
  const headers = { Authorization: `Basic ${btoa(credentials)}` }
  const response = await fetch(`http://${address}:${port}/hidden.htm${query}`, { headers })
  return { status: response.status, states: (await response.text()).match(/(?<=^P0\d=)\d(?=<br>$)/gm)?.join('') }
}

describe('the power strip', () => {
  it('cuts the power of one controller, and boots it when the outlet is on again', async () => {
    expect(await ask()).toEqual({ status: 200, states: '111' })
    await ask('?P02=0')
    await vi.waitFor(async () => expect((await ask()).states).toBe('101'))
    expect((await ask('?P02=1')).states).toBe('111')
    await vi.waitFor(() => expect(switches.calls).toEqual(['stop at-once controller2', 'start controller2']))
    expect(switches.noted.map(({ by }) => by)).toEqual(['controller1', 'controller1'])
  })

  it.each(['?P04=0', '?P2=0', '?P02=2', '?P01=0&P02=0'])('refuses %s, and switches nothing', async (query) => {
    expect([(await ask(query)).status, switches.calls]).toEqual([400, []])
  })

  it('refuses a wrong password', async () => {
    expect([(await ask('?P02=0', 'admin:wrong')).status, switches.calls, strangers]).toEqual([401, [], ['controller1']])
  })

  it('shows no state while the engine cannot tell whether the machine is still off', async () => {
    await outlets.switchTo('controller2', 'off', 'controller1')
    switches.states.set('controller2', 'unknown')
    expect(await ask()).toEqual({ status: 503, states: undefined })
  })
})

describe('an outlet', () => {
  it('is not off before its machine is', async () => {
    const stopping = Promise.withResolvers<void>()
    switches.onChange = () => stopping.promise
    const switched = outlets.switchTo('controller3', 'off', 'controller1')
    await vi.waitFor(() => expect(switches.calls).toHaveLength(1))
    expect(await outlets.listOff()).toEqual([])
    stopping.resolve()
    await switched
    expect(await outlets.listOff()).toEqual(['controller3'])
  })

  it('stays on where the machine could not be stopped', async () => {
    switches.absences = ['engine-refused']
    await outlets.switchTo('controller3', 'off', 'controller1')
    switches.states.set('controller3', 'stopped')
    expect(await outlets.listOff()).toEqual([])
  })

  it('is on again, and stays on, once Quorate has started the machine', async () => {
    await outlets.switchTo('controller3', 'off', 'controller1')
    switches.states.set('controller3', 'running')
    expect(await outlets.listOff()).toEqual([])
    switches.states.set('controller3', 'stopped')
    expect(await outlets.listOff()).toEqual([])
  })

  it('that is on already does not boot a machine that was shut down', async () => {
    switches.states.set('controller3', 'stopped')
    await outlets.switchTo('controller3', 'on', 'controller1')
    expect(switches.calls).toEqual([])
  })
})
