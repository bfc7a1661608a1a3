// The processor time that the live view costs the controllers, and the delay of its picture.

import { setTimeout } from 'node:timers/promises'
import { nodeNames } from '../../../src/base/topology.ts'
import { builtInFolder } from '../../../src/course/load/built-in.ts'
import { openEngine } from '../../../src/engines/open.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import type { Testbed } from '../../../src/progress/store/testbed.ts'
import { type ClusterState, listHolders, readClusterState } from '../../../src/testbed/live/cluster-state.ts'
import { LiveCluster } from '../../../src/testbed/live/live.ts'
import { openTestbed } from '../../../src/testbed/machines/session.ts'
import { onWholeCourse } from './bench-commands.ts'
import { processorTime } from './bench-probe-runs.ts'
import { thisBuild } from './builds.ts'
import type { BenchRow } from './measure.ts'

/** How long each measurement takes, and how long the live view runs before it, in milliseconds. */
const measuredTime = 30_000
const settlingTime = 35_000

/** Processor time of all controllers within a second, in milliseconds. */
const usage = async ({ manifest }: Testbed): Promise<number> => {
  const used = (): number => nodeNames.reduce((sum, node) => sum + processorTime(manifest.id, node), 0)
  const before = used()
  const start = performance.now()
  await setTimeout(measuredTime)
  return ((used() - before) / (performance.now() - start)) * 1000
}

const costOf = async (testbed: Testbed, isShown: boolean, isAtWork: boolean): Promise<number> => {
  const idle = await usage(testbed)
  // Without this file the view never rests, as while keys are pressed.
  const resting = !isAtWork && { activity: testbed.home.activity }
  const live = new LiveCluster({ controllers: testbed.controllers, slowness: 1, fencing: '/dev/null', ...resting })
  live.setShown(isShown)
  const stop = new AbortController()
  const running = live.run(stop.signal)
  await setTimeout(settlingTime)
  const watched = await usage(testbed)
  stop.abort()
  await running
  return watched - idle
}

interface PictureChange {
  readonly cause: string
  readonly undo: string
  readonly shows: (state: ClusterState) => boolean
}

const pictureChanges = (vip: string): Readonly<Record<string, PictureChange>> => ({
  'a hung database': {
    cause: 'pkill -STOP -x mariadbd',
    undo: 'pkill -CONT -x mariadbd',
    shows: ({ troubles }) => troubles.length > 0
  },
  'a second holder of the VIP': {
    cause: `ip address add ${vip}/32 dev lo`,
    undo: `ip address del ${vip}/32 dev lo`,
    shows: (state) => listHolders(state).length > 1
  }
})

/** The time from the begin of a command to its change in the picture, after the view has calmed down. */
const measureDelay = async ({ controllers }: Testbed, name: string): Promise<number> => {
  const { cause, undo, shows } = pictureChanges(controllers.identity.topology.vip)[name] as PictureChange
  const live = new LiveCluster({ controllers, slowness: 1, fencing: '/dev/null' })
  live.setShown(true)
  const stop = new AbortController()
  const running = live.run(stop.signal)
  await setTimeout(22_000 + 1000 * Math.random())
  const before = readClusterState(live.getState())
  const node = nodeNames.findLast((one) => before && !listHolders(before).includes(one)) ?? 'controller3'
  const shown = Promise.withResolvers<number>()
  live.subscribe(() => {
    const state = readClusterState(live.getState())
    if (state && shows(state)) shown.resolve(performance.now())
  })
  const began = performance.now()
  await controllers.exec(node, ['sh', '-c', cause])
  const delay = (await shown.promise) - began
  await controllers.exec(node, ['sh', '-c', undo])
  stop.abort()
  await running
  return delay
}

const withOpenTestbed = (use: (testbed: Testbed) => Promise<number>) => async (): Promise<number> => {
  const home = locateHome(thisBuild.environment)
  const testbed = await openTestbed(
    {
      home,
      courseFolder: builtInFolder,
      program: thisBuild.program,
      connect: (kind) => openEngine(kind, home),
      command: 'bench',
      engine: undefined
    },
    'to-read',
    { report: () => undefined, signal: new AbortController().signal }
  )
  return use(testbed).finally(() => testbed[Symbol.asyncDispose]())
}

const common = { ...onWholeCourse, isAlone: true, unit: 'ms', isLong: true, needsLab: true } as const

const costRow = (what: string, budget: number | undefined, isShown: boolean, isAtWork = false): BenchRow => ({
  ...common,
  what: `processor time of three solved controllers for the live view, each second, ${what}`,
  budget,
  runs: 2,
  run: withOpenTestbed((testbed) => costOf(testbed, isShown, isAtWork))
})

export const liveRows: readonly BenchRow[] = [
  costRow('while keys are pressed', undefined, true, true),
  costRow('watched', 83, true),
  costRow('hidden', 8, false),
  ...Object.keys(pictureChanges('')).map((name) => ({
    ...common,
    what: `${name} shows in the picture of the cluster`,
    budget: 2000,
    runs: 3,
    run: withOpenTestbed((testbed) => measureDelay(testbed, name))
  }))
]
