import { once } from 'node:events'
import { readFile } from 'node:fs/promises'
import { request } from 'node:https'
import { createServer } from 'node:net'
import { beforeAll, describe, expect, it } from 'vitest'
import { buildTopology, hostPorts } from '../../src/base/topology.ts'
import { drawValues } from '../../src/course/variables.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { readLearner } from '../../src/progress/store/learner.ts'
import { findHolder } from '../../src/progress/store/lock.ts'
import { getServicePaths } from '../../src/testbed/host-services/paths.ts'
import { begin, json, quorate, testHome, testPrefix, withControllers } from '../support/program.ts'

const home = locateHome({ QUORATE_HOME: testHome })
const topology = buildTopology(testPrefix)
const patiently = { timeout: 60_000, interval: 250 }

/** Runs a script on controller1. */
const on1 = (script: string) => quorate(['exec', 'controller1', '--', 'bash', '-c', script])

let password: string

/** `fence_redfish` on controller1, for controller2. */
const fence = (action: string, options = '--ssl-insecure', secret = password) =>
  on1(
    `fence_redfish -a ${topology.labHost} --ipport=${hostPorts.bmc} -l admin -p ${secret} ${options} ` +
      `--systems-uri=/redfish/v1/Systems/controller2 -o ${action}`
  )

const stateOf2 = async () => (await json(['status']))['nodes']?.[1]?.['state']
const untilRunning = () =>
  expect
    .poll(async () => (await json(['status']))['services'], patiently)
    .toEqual({ time: 'running', bmc: 'running', pager: 'running', store: 'running', strip: 'running' })
const pidOf = async () => (await findHolder(getServicePaths(home).lock))?.pid

describe('the lab host', () => {
  beforeAll(async () => {
    const up = await quorate(['up', '--prefix', testPrefix])
    expect(up, up.stderr).toMatchObject({ code: 0 })
    password = String(drawValues({}, (await readLearner(home)).seed, topology)['bmcPassword'])
    const installed = await on1('apt-get update -q && apt-get install -y -q chrony fence-agents-redfish')
    expect(installed, installed.stderr).toMatchObject({ code: 0 })
  })

  it('is a time source that chrony follows, also where it may not set the clock', async () => {
    await untilRunning()
    const configured = await on1(
      `echo 'server ${topology.labHost} port ${hostPorts.time} iburst' > /etc/chrony/chrony.conf` +
        ` && echo 'DAEMON_OPTS="-F 1 -x"' > /etc/default/chrony && systemctl restart chrony`
    )
    expect(configured, configured.stderr).toMatchObject({ code: 0 })
    await expect
      .poll(async () => (await on1('chronyc -n -c sources')).stdout, patiently)
      .toMatch(new RegExp(`^\\^,\\*,${topology.labHost},5,`))
    expect((await on1('chronyc -n -c tracking')).stdout).toMatch(new RegExp(`,${topology.labHost},6,.*,Normal\\n$`))
  })

  it('fences a controller as a BMC does: status, off, on, reboot, monitor', async () => {
    expect(await fence('monitor')).toMatchObject({ code: 0 })
    expect((await fence('status')).stdout).toContain('Status: ON')
    expect(await fence('off')).toMatchObject({ code: 0 })
    expect(await stateOf2()).toBe('stopped')
    expect(await fence('status')).toMatchObject({ code: 2, stdout: expect.stringContaining('Status: OFF') })
    expect(await fence('on')).toMatchObject({ code: 0 })
    expect(await fence('reboot')).toMatchObject({ code: 0 })
    expect(await stateOf2()).toBe('running')
    const { fencing } = (await json(['status'])) as unknown as { fencing: object[] }
    expect(fencing.slice(-4)).toEqual(
      ['ForceOff', 'On', 'ForceOff', 'On'].map((action) => ({
        at: expect.any(String),
        controller: 'controller2',
        action,
        by: 'controller1',
        outcome: 'done'
      }))
    )
    expect((await quorate(['status'])).stdout).toMatch(/controller2 +ForceOff +by controller1/)
  })

  it('cuts the power of a controller and its BMC at the strip, until the outlet is on or Quorate starts it', async () => {
    const strip = async (query = '') =>
      (await on1(`curl -sSf -u admin:${password} 'http://${topology.labHost}:${hostPorts.strip}/hidden.htm${query}'`))
        .stdout
    const cut = async () => {
      await strip('?P02=0')
      await expect.poll(() => strip(), patiently).toContain('P02=0')
      expect([await stateOf2(), (await fence('on')).code]).toEqual(['stopped', 1])
    }
    await cut()
    await strip('?P02=1')
    await expect.poll(async () => (await fence('status')).stdout, patiently).toContain('Status: ON')
    await cut()
    expect(await quorate(['up'])).toMatchObject({ code: 0 })
    expect([await strip(), (await fence('status')).code]).toEqual([expect.stringContaining('P02=1'), 0])
  })

  it('fences a controller that hangs', async () => {
    await withControllers((controllers) => controllers.freeze(['controller2']))
    expect((await fence('status')).stdout).toContain('Status: ON')
    expect(await fence('off')).toMatchObject({ code: 0 })
    expect(await stateOf2()).toBe('stopped')
    expect(await fence('on')).toMatchObject({ code: 0 })
    await expect
      .poll(async () => (await quorate(['exec', 'controller2', '--', 'hostname'])).stdout, patiently)
      .toBe('controller2\n')
  })

  it('fences nobody for a wrong password, nor for who does not trust it', async () => {
    expect(await fence('off', '--ssl-insecure', 'guess')).toMatchObject({ code: 1 })
    expect(await fence('off', '')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('CERTIFICATE_VERIFY_FAILED')
    })
    expect(await stateOf2()).toBe('running')
  })

  it('fences a controller after a snapshot that was being saved, and the snapshot is whole', async () => {
    const before = ((await json(['status']))['fencing'] as unknown as object[]).length
    const saving = begin(['snapshot', 'save', 'quiet'])
    await saving.saw('Freezing')
    // The controllers are frozen: this machine asks.
    const asked = request({
      host: topology.labHost,
      port: hostPorts.bmc,
      method: 'POST',
      path: '/redfish/v1/Systems/controller2/Actions/ComputerSystem.Reset',
      auth: `admin:${password}`,
      ca: await readFile(getServicePaths(home).certificate),
      agent: false
    }).end('{"ResetType":"ForceOff"}')
    const [answer] = await once(asked, 'response')
    expect(answer.statusCode).toBe(204)
    expect(await saving.done).toMatchObject({ code: 0 })
    expect(await stateOf2()).toBe('stopped')
    expect(((await json(['status']))['fencing'] as unknown as object[]).slice(before)).toMatchObject([
      { by: topology.labHost, outcome: 'done' }
    ])
    expect(await fence('on')).toMatchObject({ code: 0 })
    expect(await quorate(['snapshot', 'restore', 'quiet', '--yes'])).toMatchObject({ code: 0 })
    expect(await quorate(['snapshot', 'delete', 'quiet', '--yes'])).toMatchObject({ code: 0 })
  })

  it('serves again after its process was killed, as soon as a command opens the lab', async () => {
    const pid = (await pidOf()) ?? 0
    process.kill(pid, 'SIGKILL')
    await expect.poll(pidOf, patiently).toBeUndefined()
    expect(await json(['status'])).toMatchObject({ services: { time: 'stopped', bmc: 'stopped' } })
    expect(await quorate(['exec', 'controller1', '--', 'true'])).toMatchObject({ code: 0 })
    await untilRunning()
    expect(await fence('status')).toMatchObject({ code: 0 })
  })

  it('names a taken port and its program in `up` and `doctor`, and takes the port when it is free', async () => {
    expect(await quorate(['down'])).toMatchObject({ code: 0 })
    const other = createServer().listen(hostPorts.pager, topology.labHost)
    await once(other, 'listening')
    const named = new RegExp(`needs: ${hostPorts.pager}/tcp \\([\\w-]+\\)`)
    try {
      const up = await quorate(['up'])
      expect(`${up.stdout}${up.stderr}`.replace(/\s+/g, ' ')).toMatch(named)
      expect((await json(['doctor']))['findings']).toContainEqual(
        expect.objectContaining({ id: 'lab.port', level: 'warn', message: expect.stringMatching(named) })
      )
    } finally {
      other.close()
    }
    await untilRunning()
  })

  it('stops with the lab, starts with a rollback or `up`, and forgets who was fenced when the lab is removed', async () => {
    expect(await fence('off')).toMatchObject({ code: 0 })
    expect(await quorate(['down'])).toMatchObject({ code: 0 })
    expect(await pidOf()).toBeUndefined()
    expect(await json(['status'])).toMatchObject({ lab: 'stopped', services: { time: 'stopped', bmc: 'stopped' } })
    expect(await quorate(['snapshot', 'list'])).toMatchObject({ code: 0 })
    expect(await pidOf()).toBeUndefined()
    expect(await quorate(['snapshot', 'restore', 'untouched', '--yes'])).toMatchObject({ code: 0 })
    await untilRunning()
    expect(await quorate(['down'])).toMatchObject({ code: 0 })
    expect(await quorate(['up'])).toMatchObject({ code: 0 })
    await untilRunning()
    expect(await quorate(['destroy', '--yes'])).toMatchObject({ code: 0 })
    expect(await pidOf()).toBeUndefined()
    expect(await json(['status'])).toMatchObject({ lab: 'absent', fencing: [] })
  })
})
