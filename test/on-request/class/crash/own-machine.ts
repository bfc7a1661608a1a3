// A learner on the own machine whose `submit`, `exam` or `exam end` crashes.

import { existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { nodeNames } from '../../../../src/base/topology.ts'
import { openEngine } from '../../../../src/engines/open.ts'
import { locateHome } from '../../../../src/progress/store/home.ts'
import { getTestbedIdentity, listAllSnapshots, readManifest } from '../../../../src/progress/store/manifest.ts'
import { readPending } from '../../../../src/progress/store/pending.ts'
import { quorate } from '../../../support/program.ts'
import { crashAt, crashOf, fullPoints, work } from './crash.ts'

/** How many of their calls change something on the engine. `all.test.ts` holds these numbers to the truth. */
export const callsOf = { submit: 21, exam: 27, 'exam end': 24 } as const

/** Freezing, saving and thawing three controllers. */
const callsBeforeGrade = 9

/** @param folder has the course in `course`, and gets the submissions */
export const learnerWith = (folder: string, environment: { readonly QUORATE_HOME: string }) => {
  const home = locateHome(environment)
  const run = (args: readonly string[], more: NodeJS.ProcessEnv = {}) =>
    quorate(['--course', join(folder, 'course'), '--yes', '--json', ...args], { ...environment, ...more })
  const succeed = async (...args: readonly string[]): Promise<string> => {
    const ran = await run(args)
    expect(ran, `${args.join(' ')}: ${ran.stdout}`).toMatchObject({ code: 0 })
    return ran.stdout
  }
  const onAll = (script: string) => succeed('exec', 'all', '--', 'sh', '-ec', script)
  const file = join(folder, 'ada.quorate')
  const submit = (lab: string) => ['submit', lab, '--student', 'ada', '--out', file]
  const crash = async (args: readonly string[], at: number) => crashOf(await run(args, crashAt(at)))

  /** The homework is back, and the engine has the snapshots of the record and no others. */
  const expectHomework = async (snapshots: readonly string[]): Promise<void> => {
    await onAll('test -e /root/homework; systemctl is-active worker')
    const manifest = await readManifest(home)
    if (manifest === undefined) throw new Error('no lab')
    expect([manifest.snapshots.map(({ name }) => name), manifest.returnTo, await readPending(home)]).toEqual([
      snapshots,
      undefined,
      undefined
    ])
    const controllers = await (await openEngine(manifest.engine, home)).controllers(getTestbedIdentity(manifest))
    const keys = await Promise.all(nodeNames.map((node) => controllers.snapshots.keys(node))).finally(() =>
      controllers[Symbol.dispose]()
    )
    // An earlier test may have left the solved lab of a repair, which is in no list.
    const known = [...listAllSnapshots(manifest), (manifest.solvedStarts ?? []).map(({ snapshot }) => snapshot)].flat()
    expect(keys.map((own) => own.toSorted())).toEqual(
      nodeNames.map(() => [...new Set(known.map(({ key }) => key))].sort())
    )
  }
  const snapshotNames = async () => (await readManifest(home))?.snapshots.map(({ name }) => name) ?? []

  return {
    succeed,
    doHomework: () => onAll(`touch /root/homework\n${work}`),

    /** @returns the call at which it has crashed */
    crashSubmit: async (at: number): Promise<string | undefined> => {
      const before = await snapshotNames()
      rmSync(file, { force: true })
      const call = await crash(submit('small'), at)
      if (at > callsBeforeGrade) expect(existsSync(file), 'the grade is written before the rollback').toBe(true)
      await expectHomework(before)
      return call
    },

    /** Takes the next exam, with a crash in its start and one in its end. Each is followed by the same command again. */
    crashExam: async (at: number, endAt: number) => {
      const before = await snapshotNames()
      const begin = await crash(['exam'], at)
      const { id } = JSON.parse(await succeed('exam')).exam
      await onAll(`test ! -e /root/homework\n${work}`)
      const end = await crash(['exam', 'end'], endAt)
      await run(['exam', 'end'])
      await expectHomework(before)
      expect(JSON.parse(await succeed(...submit(id)))).toMatchObject({ credit: fullPoints })
      await succeed('snapshot', 'delete', id, '--workspace')
      await expectHomework(before)
      return { begin, end }
    }
  }
}
