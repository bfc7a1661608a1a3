import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { Controllers } from '../../../src/engines/engine.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { createManifest } from '../../../src/progress/store/manifest.ts'
import type { Testbed } from '../../../src/progress/store/testbed.ts'
import { extendTimeLimits } from '../../../src/testbed/inspect/slow-machine.ts'
import { guessFirstSlowness, parseSpeed, readSlowness } from '../../../src/testbed/inspect/speed.ts'
import { folderWith } from '../../support/folder.ts'

describe('the speed of a controller', () => {
  it('counts other programs for time limits, but not for the budgets of drills', () => {
    expect(parseSpeed('0.300 0.016 0.015\n')).toEqual({ slowness: 5, ofProcessor: 1 })
    expect(parseSpeed('sh: 1: bash: not found\n')).toBeUndefined()
  })

  it('is what it is now, not what it was when the lab was made, and is measured once a minute', async () => {
    const home = locateHome({ QUORATE_HOME: folderWith({}) })
    const times = ['0.030 0.015 0.015', '0.600 0.300 0.300']
    const channel = { ask: async () => ({ kind: 'output', text: times.shift() }), [Symbol.dispose]: () => undefined }
    const controllers = { stateOf: async () => 'running', openChannel: async () => channel } as unknown as Controllers
    const testbed = { home, controllers, manifest: { ...createManifest('lxd', '10.77'), slowness: 18 } }
    expect([await readSlowness(testbed), await readSlowness(testbed)]).toEqual([1, 1])
    writeFileSync(home.speed, JSON.stringify({ at: Date.now() - 61_000, slowness: 1 }))
    expect(await readSlowness(testbed)).toBe(10)
  })
})

describe('a script on a slow machine', () => {
  /** Runs it with programs that print their arguments. */
  const run = (script: string): string => {
    const folder = folderWith({})
    for (const name of ['timeout', 'curl', 'mariadb', 'nc', 'ssh', 'rabbitmqctl'])
      writeFileSync(join(folder, name), `#!/bin/sh\necho ${name} "$@"\n`, { mode: 0o755 })
    const env = { ...process.env, PATH: `${folder}:${process.env['PATH']}` }
    return execFileSync('bash', ['-c', extendTimeLimits(`set -eu\n${script}`, 3.2)], {
      env,
      encoding: 'utf8'
    }).trim()
  }

  it.each([
    ['timeout 10 nc -z host 11211', 'timeout 30 nc -z host 11211'],
    ['nc -N -w 2 host 8913', 'nc -N -w 6 host 8913'],
    ['mariadb --connect-timeout=5 -P 3306', 'mariadb --connect-timeout=15 -P 3306'],
    ['timeout 5 ssh -o ConnectTimeout=3 host', 'timeout 15 ssh -o ConnectTimeout=9 host'],
    ['date() { echo 1000; }; echo $(($(date +%s) + 8))', '1024'],
    ["cat <<'PY'\nalarm(15); take(100, inactivity_timeout=5)\nPY", 'alarm(45); take(100, inactivity_timeout=15)'],
    ['cat <<PY 2>&1\ntake(inactivity_timeout=3)\nPY', 'take(inactivity_timeout=9)'],
    ['timeout 2m true', 'timeout 6m true'],
    ["bash -c 'curl -sf --max-time 3 -m 5 8080'", 'curl -sf --max-time 9 -m 15 8080'],
    ['ssh -o ConnectTimeout=5 controller1', 'ssh -o ConnectTimeout=15 controller1'],
    ['rabbitmqctl await_online_nodes 3 --timeout 60', 'rabbitmqctl await_online_nodes 3 --timeout 180'],
    ['script_began=$((EPOCHSECONDS - 300)); late() { echo $((SECONDS / 10)); }; late', '10'],
    ['false || echo "exit code $?"', 'exit code 1']
  ])('runs «%s» as «%s»', (script, printed) => {
    expect(run(script)).toBe(printed)
  })

  it('gives the scripts and clients that it installs more time, and leaves other files as they are', () => {
    const install = (text: string): string => run(`cat <<'END'\n${text}\nEND`)
    expect(install('#!/bin/sh\ntimeout 2 mariadb')).toBe('#!/bin/sh\ntimeout 6 mariadb')
    expect(install('[client]\nconnect-timeout = 1')).toBe('[client]\nconnect-timeout = 3')
    expect(install('[cache]\nsocket timeout = 1')).toBe('[cache]\nsocket timeout = 1')
  })

  it("gives Pacemaker's operations more time, also the start of a fence device, and keeps the other timers", () => {
    const device = 'primitive bmc stonith:fence_redfish meta failure-timeout=2min'
    expect(run(`cat <<CRM\n${device} \\\nop monitor interval=60s timeout=30s\nCRM`)).toBe(
      `${device} op monitor interval=60s timeout=90s op start timeout=60s interval=0s`
    )
  })

  it('is sent as it is to a machine of the usual speed', () => {
    expect(extendTimeLimits('timeout 10 true', 1.4)).toBe('timeout 10 true')
  })
})

it('emulated controllers get longer time limits before they are measured, and others do not', async () => {
  const slownessWith = async (controllers: object) =>
    (await guessFirstSlowness({ manifest: { slowness: 1 }, controllers } as Testbed)).manifest.slowness
  expect(await slownessWith({ isEmulated: async () => true })).toBe(10)
  expect([await slownessWith({ isEmulated: async () => false }), await slownessWith({})]).toEqual([1, 1])
})
