import { cpSync, readdirSync, rmSync, statSync, symlinkSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { describe, expect, it } from 'vitest'
import { editFile } from '../authoring/proofs/copy.ts'
import { linkLabs } from '../course/with-grading.ts'
import { folderWith } from '../support/folder.ts'
import { begin, quorate } from '../support/program.ts'

/** A home without a lab, on a machine without an engine. */
const verify = (...args: readonly string[]) => {
  const home = folderWith({})
  return quorate(['verify', ...args], { QUORATE_HOME: home, LXD_DIR: home, INCUS_DIR: home })
}

describe('quorate verify', () => {
  it('shows from a recording what a learner would read after a mistake, without the others of its group', async () => {
    const { code, stdout } = await verify('--replay', 'lab-tour/one-network')
    expect(code).toBe(0)
    expect(stdout).toMatch(
      /\n {4}\/root\/baseline\.txt on controller3 contains no reply.*Recorded together with: copied-banner/s
    )
    expect(stdout).not.toContain('/etc/motd')
  })

  it('names a stale recording, what has changed, and the command that records it', async () => {
    const course = folderWith({})
    linkLabs(course)
    rmSync(join(course, '02-lab-tour'))
    cpSync('labs/02-lab-tour', join(course, '02-lab-tour'), { recursive: true })
    symlinkSync(resolve('labs/recordings'), join(course, 'recordings'))
    editFile(join(course, '02-lab-tour/mistakes/own-name-on-loopback.sh'), (text) => `${text}true\n`)
    const { code, stdout, stderr } = await verify('--replay', 'lab-tour', '--course', course, '--json')
    expect(code).toBe(1)
    expect(JSON.parse(stdout)).toMatchObject({
      ok: false,
      labs: [
        {
          release: 13,
          ok: false,
          unrecorded: [{ state: 'mistake.own-name-on-loopback', changed: ['mistake own-name-on-loopback'] }]
        },
        { release: 12, ok: true }
      ]
    })
    expect(stderr).toContain('verify --record --release 13 lab-tour')
  })

  it('ends a replay of all labs at Ctrl-C, before the later labs', async () => {
    const { child, done } = begin(['verify', '--replay'], { QUORATE_HOME: folderWith({}) })
    await new Promise((resolve) => child.stdout?.once('data', resolve))
    child.kill('SIGINT')
    const { code, stdout } = await done
    expect(code).toBe(130)
    expect(stdout).not.toContain('keystone')
  })

  it('needs no controllers and writes no file with --record where nothing has changed', async () => {
    const folder = 'labs/recordings/debian-13/lab-tour'
    const times = () => readdirSync(folder).map((name) => statSync(join(folder, name)).mtimeMs)
    const before = times()
    expect(await verify('--record', '--release', '13', 'lab-tour')).toMatchObject({ code: 0, stderr: '' })
    expect(times()).toEqual(before)
  })

  it.each([
    [['--replay', 'galera/other-nmae'], 'Did you mean other-name?'],
    [['--replay', '--release', '12', 'lab-tour/overwritten'], 'not part of the proof on Debian 12'],
    [['--release', '12'], 'Add --record or --replay'],
    [['--record', '--replay'], '--record']
  ])('refuses %j with exit code 2', async (args, words) => {
    expect(await verify(...args)).toMatchObject({ code: 2, stderr: expect.stringContaining(words) })
  })
})
