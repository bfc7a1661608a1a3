import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import type { Readable } from 'node:stream'
import { describe, expect, it } from 'vitest'
import { containCommand, findBuildObstacle } from '../../../src/engines/image/contained.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { zhCN } from '../../../src/i18n/zh-CN/index.ts'
import { skippedFor } from '../../support/programs.ts'

const user = process.getuid?.() === 0 ? 'root' : 'other'

const [probe, ...probeArguments] = containCommand(['true'], user)
const canContain = spawnSync(probe, probeArguments).status === 0

/** A command that has a process of its own session below it; both hold their standard output open for a long time. */
const family = containCommand(['sh', '-c', 'setsid sleep 3600 & echo started; sleep 3600'], user)

/** Node, as the parent of a contained command, whose output is ours. */
const parentScript = `
  const [program, ...args] = ${JSON.stringify(family)}
  require('node:child_process').spawn(program, args, { stdio: ['ignore', 'inherit', 'ignore'] })
`

/** The end of a pipe comes when the last process that holds it is gone: all of them are. */
const allGone = (output: Readable): Promise<unknown> => once(output.resume(), 'end')

const withNamespaces = skippedFor(!canContain && 'This user cannot create namespaces here.')

describe('containCommand', withNamespaces, () => {
  it('ends everything that it started when its parent is killed', async () => {
    const parent = spawn(process.execPath, ['-e', parentScript], { stdio: ['ignore', 'pipe', 'inherit'] })
    await once(parent.stdout, 'data')
    parent.kill('SIGKILL')
    await allGone(parent.stdout)
  })

  it('ends everything that it started when it gets a signal', async () => {
    const [program, ...args] = family
    const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'inherit'] })
    await once(child.stdout, 'data')
    child.kill('SIGTERM')
    await allGone(child.stdout)
  })

  it('returns the exit code', () => {
    const [program, ...args] = containCommand(['sh', '-c', 'exit 42'], user)
    expect(spawnSync(program, args).status).toBe(42)
  })
})

describe('the obstacle to building as a user', () => {
  /** `unshare` says so and fails; the kernel's file of AppArmor's restriction has this in it. */
  const obstacle = (complaint: string, restricted = '0') =>
    findBuildObstacle(
      async (program) =>
        program === 'cat'
          ? { kind: 'ended', exitCode: 0, stdout: `${restricted}\n`, stderr: '' }
          : { kind: 'ended', exitCode: 1, stdout: '', stderr: complaint },
      'other'
    )

  it('is recognised by the complaint of unshare', async () => {
    expect(await obstacle("unshare: unrecognized option '--map-auto'")).toBe('old-unshare')
    expect(await obstacle('unshare: no line matching user "nobody" in /etc/subuid: Success')).toBe('no-ids')
    expect(await obstacle("unshare: you (user 12345) don't exist.")).toBe('no-ids')
    const denied = 'unshare: write failed /proc/self/uid_map: Operation not permitted'
    expect(await obstacle(denied, '1')).toBe('apparmor')
    expect(await obstacle(denied)).toBe('kernel')
    expect(await obstacle('unshare: unshare failed: No space left on device')).toBe('kernel')
  })

  it('is not a missing newuidmap, which the setup installs', async () => {
    expect(await obstacle('unshare: failed to execute newuidmap: No such file or directory')).toBeUndefined()
  })

  it('is found without --map-auto, which never ends where the kernel refuses the namespace', async () => {
    const refusing = async (_program: string, args: readonly string[]) => {
      if (args.includes('--map-auto')) throw new Error('waits for ever')
      return { kind: 'ended', exitCode: 1, stdout: '', stderr: 'unshare failed: Operation not permitted' } as const
    }
    expect(await findBuildObstacle(refusing, 'other')).toBe('kernel')
  })

  it('does not exist for root', async () => {
    const never = async () => {
      throw new Error('asked')
    }
    expect(await findBuildObstacle(never, 'root')).toBeUndefined()
  })

  it('has a text for each cause, in both languages', () => {
    for (const messages of [en, zhCN]) {
      const texts = ['apparmor', 'no-ids', 'old-unshare', 'kernel'].map(
        (name) => messages.errors['image-not-as-user']({ obstacle: name }).message
      )
      expect(new Set(texts).size).toBe(4)
    }
  })
})
