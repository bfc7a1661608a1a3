// The way of one learner through one lab on real controllers. Each test goes on where the one before has ended.

import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import type { CheckReport } from '../../src/checks/judge/outcome.ts'
import { getSparePath } from '../../src/progress/store/files.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { folderWith } from '../support/folder.ts'
import { environment, json, on, program, quorate, testPrefix } from '../support/program.ts'
import { openTerminal } from '../tools/terminal.ts'

const checks = async (exitCode: number) =>
  ((await json(['check', 'memcached'], exitCode)) as unknown as CheckReport).labs.flatMap((lab) => lab.checks)

describe('a learner on real controllers', () => {
  // An interrupted run may have left a lab.
  beforeAll(() => quorate(['destroy', '--yes']))
  // The end-to-end tests use the same home, and begin as a new learner.
  afterAll(async () => {
    await quorate(['destroy', '--yes'])
    const { journal, places } = locateHome(environment)
    for (const file of [journal, getSparePath(journal), places]) rmSync(file, { force: true })
  })

  it('gets three of them', async () => {
    const running = { state: 'running' }
    expect(await json(['up', '--prefix', testPrefix])).toMatchObject({ nodes: [running, running, running] })
  })

  it('is told the cause of a red check', async () => {
    await on('all', 'DEBIAN_FRONTEND=noninteractive apt-get install -yqq memcached >/dev/null')
    expect((await checks(1)).find(({ id }) => id === 'memcached.management-address')).toMatchObject({
      outcome: 'fail',
      diagnoses: [{ code: 'memcached.loopback-only' }]
    })
  })

  it('has only green checks after the reference solution', async () => {
    await json(['solve', 'memcached'])
    expect(new Set((await checks(0)).map(({ outcome }) => outcome))).toEqual(new Set(['pass']))
  })

  it('gets all three back from a snapshot', async () => {
    await json(['snapshot', 'save', 'smoke'])
    await on('all', 'systemctl disable --now memcached; rm /etc/memcached.conf')
    await json(['snapshot', 'restore', 'smoke', '--yes'])
    expect(new Set((await checks(0)).map(({ outcome }) => outcome))).toEqual(new Set(['pass']))
  })

  it('hands in a file in which the instructor finds the same points', async () => {
    const file = join(folderWith({}), 'ada.quorate')
    const { points } = await json(['submit', 'memcached', '--student', 'ada', '--out', file, '--yes'])
    expect(points).toBeGreaterThan(0)
    const { stdout } = await quorate(['regrade', file, '--json'], { QUORATE_HOME: folderWith({}) })
    const [{ grade, findings }] = JSON.parse(stdout).submissions
    expect(grade.points).toBe(points)
    expect(findings.map(({ code }: { code: string }) => code)).toEqual(['labs-missing'])
  })

  it('opens a shell on a controller with one key of the terminal UI', async () => {
    const terminal = openTerminal([program, 'memcached'], { columns: 120, rows: 36 }, environment)
    onTestFinished(() => terminal.kill('SIGKILL'))
    const shows = (wanted: string): Promise<void> => terminal.until((text) => text.includes(wanted), 60_000)
    await shows('✔')
    terminal.press('2')
    await shows('controller2:~#')
    terminal.press('echo "on $(hostname), $((6 * 7))"\r')
    // Until the next prompt, the UI would warn that a program still runs.
    await terminal.until((text) => /on controller2, 42.*\ncontroller2:~#/.test(text), 60_000)
    terminal.press('\u001d', 'q', 'q')
    expect(await terminal.ended).toBe(0)
  })
})
