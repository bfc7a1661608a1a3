// The processor time that the checks cost a controller.

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import type { NodeName } from '../../../src/base/topology.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { findTestbedId } from '../../../src/progress/store/manifest.ts'
import { onWholeCourse } from './bench-commands.ts'
import { type Build, quorate } from './builds.ts'
import type { BenchRow } from './measure.ts'

const measuredNode: NodeName = 'controller2'

/** Where the kernel counts the processor time of containers: the folder of cgroups of version 1, and of version 2. */
const cgroups = [
  { folder: '/sys/fs/cgroup/cpuacct', file: 'cpuacct.usage', perMillisecond: 1e6 },
  { folder: '/sys/fs/cgroup', file: 'cpu.stat', perMillisecond: 1e3 }
]

/** Processor time that a controller of a lab has used since it started, in milliseconds. */
export const processorTime = (labId: string, node: NodeName = measuredNode): number => {
  for (const { folder, file, perMillisecond } of cgroups) {
    const names = existsSync(folder) ? readdirSync(folder) : []
    const container = names.find(
      (name) => name.startsWith('lxc.payload') && name.includes(labId) && name.endsWith(node)
    )
    const counted = container && /\d+/.exec(readFileSync(join(folder, container, file), 'utf8'))?.[0]
    if (counted) return Number(counted) / perMillisecond
  }
  throw new Error(`no cgroup of ${node} in lab ${labId}`)
}

/** In milliseconds. */
const idleTime = 5000

/** The processor time that the controller's services use in a millisecond in which nobody asks them. */
const idleUsage = async (labId: string): Promise<number> => {
  const before = processorTime(labId)
  const start = performance.now()
  await setTimeout(idleTime)
  return (processorTime(labId) - before) / (performance.now() - start)
}

/**
 * The idle use of the services is measured once for each build, and is subtracted. That one short measurement makes the
 * rows uncertain: their ratio differs by a factor of two between runs.
 */
const idleUsages = new Map<Build, number>()

const measureCheck =
  (lab: string) =>
  async (build: Build): Promise<number> => {
    const id = (await findTestbedId(locateHome(build.environment))) ?? ''
    const idle = idleUsages.get(build) ?? (await idleUsage(id))
    idleUsages.set(build, idle)
    const [before, start] = [processorTime(id), performance.now()]
    await quorate(build, 'check', lab)
    return processorTime(id) - before - idle * (performance.now() - start)
  }

export const probeRunRows: readonly BenchRow[] = ['galera', 'rabbitmq', 'pacemaker', 'haproxy'].map((lab) => ({
  ...onWholeCourse,
  what: `whole course: processor time of a controller for check ${lab}`,
  unit: 'ms',
  budget: 'release',
  runs: 7,
  needsLab: true,
  run: measureCheck(lab)
}))
