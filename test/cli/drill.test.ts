// The commands of drills that need no controllers.

import { describe, expect, it } from 'vitest'
import { folderWith } from '../support/folder.ts'
import { quorate } from '../support/program.ts'
import { programFile } from '../tools/program.ts'
import { openTerminal } from '../tools/terminal.ts'

/** A home without a lab, on a machine without an engine. */
const withoutLab = () => {
  const home = folderWith({})
  return { QUORATE_HOME: home, LXD_DIR: home, INCUS_DIR: home, LANG: 'C.UTF-8', LC_ALL: '' }
}
const drill = (...args: readonly string[]) => quorate(['drill', ...args], withoutLab())

const recording = 'docs/captures/replay.json'

describe('quorate drill verify --replay', () => {
  it('judges the right and the wrong repair of a cause by their recordings', async () => {
    const { code, stdout } = await drill('verify', '--replay', 'stuck-messages/all-well')
    expect(code).toBe(0)
    expect(stdout).toMatch(/stuck-messages\/all-well\/nothing \(right\)/)
    expect(stdout).toMatch(/stuck-messages\/all-well\/restart-broker \(wrong\)/)
  })

  it('gives only the named repair in JSON', async () => {
    const { stdout } = await drill('verify', '--replay', 'stuck-messages/all-well/nothing', '--json')
    expect(JSON.parse(stdout)).toMatchObject({ ok: true, rehearsals: [{ repair: 'nothing', isRight: true, ok: true }] })
  })

  it.each([
    [['stuck-messages/all-well/nothin'], 'nothing'],
    [['--rounds', '0'], '--rounds']
  ])('refuses %j as a wrong call', async (args, said) =>
    expect(await drill('verify', '--replay', ...args)).toMatchObject({ code: 2, stderr: expect.stringContaining(said) })
  )
})

describe('quorate drill replay', () => {
  it('prints a recording into a pipe without moving the cursor', async () => {
    const { code, stdout } = await drill('replay', recording)
    expect(code).toBe(0)
    expect(stdout).toMatch(/^Requests end in database errors\n.*\nwrite a row +=+!?x+/s)
    expect(stdout).not.toContain('\u001b')
  })

  it('draws the timeline again and again in one place of a terminal', async () => {
    const argv = [programFile, 'drill', 'replay', recording, '--speed', '1000']
    const terminal = openTerminal(argv, { columns: 80, rows: 24 }, { ...process.env, ...withoutLab() })
    expect(await terminal.ended).toBe(0)
    expect(terminal.written().split('A\u001b[J').length).toBeGreaterThan(30)
  })
})
