// The instructor's own program looks at a learner's controllers, so that nothing in the desk judges them.

import { mkdtempDisposable } from 'node:fs/promises'
import { join } from 'node:path'
import { deskPrefix } from '../base/desk.ts'
import { environmentError } from '../base/errors.ts'
import { ClassEngine } from '../engines/lxd/class-engine.ts'
import { watchedFor } from '../progress/store/classroom.ts'
import { type Home, locateHome } from '../progress/store/home.ts'
import { writeLearner } from '../progress/store/learner.ts'
import { readManifest, writeManifest } from '../progress/store/manifest.ts'
import type { TestbedContext } from '../testbed/machines/session.ts'
import { upgradeHome } from '../testbed/workspace/upgrade-home.ts'
import { maxSlowness } from './limits.ts'
import { deskHome } from './names.ts'
import { tellTerminals } from './seats/briefing.ts'
import { copyHome, fetchHome } from './seats/home-copy.ts'
import type { SeatOnMachine } from './seats/seat.ts'
import { type ClassMember, locateFetchedDesk } from './store.ts'

export interface Visit {
  readonly seat: SeatOnMachine
  readonly learner: ClassMember
  /** The context belongs to the instructor. */
  readonly context: TestbedContext
  /** The learner's terminals show this text. */
  readonly announcement: string
}

/** Tells the learner that the instructor is there, until the result is disposed. */
const announce = async ({ seat, announcement }: Visit): Promise<AsyncDisposable> => {
  const note = `mkdir -p ${deskHome.folder}; touch ${deskHome.watched}`
  await seat.run(note)
  await tellTerminals(seat, announcement)
  const timer = setInterval(() => seat.run(note).catch(() => undefined), watchedFor / 2)
  return {
    [Symbol.asyncDispose]: async () => {
      clearInterval(timer)
      await seat
        .run(`rm -f ${deskHome.watched}`, { signal: new AbortController().signal, seconds: 5 })
        .catch(() => undefined)
    }
  }
}

/** Calls `use` with the learner's controllers and with a fresh, temporary copy of the learner's home. */
export const visitLearner = async <T>(visiting: Visit, use: (context: TestbedContext) => Promise<T>): Promise<T> => {
  const { seat, learner, context } = visiting
  await using folder = await mkdtempDisposable(join(context.home.folder, 'class', 'visit-'))
  await using _announcement = await announce(visiting)
  const home: Home = { ...locateHome({ QUORATE_HOME: folder.path }), cache: context.home.cache }
  await copyHome(locateFetchedDesk(context.home, learner), home)
  await writeLearner(home, { version: 1, seed: learner.seed })
  await fetchHome(seat, home)
  await upgradeHome(home, context.courseFolder)
  const manifest = await readManifest(home)
  if (manifest === undefined) throw environmentError('class-no-lab', {})
  await writeManifest(home, { ...manifest, prefix: deskPrefix, slowness: Math.min(manifest.slowness, maxSlowness) })
  return await use({
    ...context,
    home,
    engine: undefined,
    connect: async () => new ClassEngine(seat.target)
  })
}

/** Holds the lock of a learner's testbed against the desk's commands. @throws environment error `class-lab-busy` */
export const withTestbedLock = async <T>(seat: SeatOnMachine, use: () => Promise<T>): Promise<T> => {
  const session = await seat.startSession(['quorate', 'class', 'hold'])
  using cleanup = new DisposableStack()
  cleanup.defer(() => {
    session.end()
    session.close()
  })
  const held = Promise.withResolvers<boolean>()
  session.onData((stream) => stream === 'stdout' && held.resolve(true))
  const fail = (): void => held.resolve(false)
  session.ended.then(fail, fail)
  using _timer = setTimeout(fail, 120_000)
  if (!(await held.promise)) throw environmentError('class-lab-busy', {})
  return await use()
}
