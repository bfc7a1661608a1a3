// The processor time that the checks cost a controller.

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { listExpectedFacts } from '../../src/check/run.ts'
import type { NodeName } from '../../src/common/topology.ts'
import { FactsReader } from '../../src/lab/inspect/facts-reader.ts'
import type { Testbed } from '../../src/lab/store/testbed.ts'
import type { Study } from '../../src/lab/study/study.ts'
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

/** Rows for the checks of some labs and for those of all; `openSolved` opens a lab in which all of them are solved. */
export const probeRunRows = (openSolved: () => Promise<{ testbed: Testbed; study: Study }>): readonly BenchRow[] => {
  let opened: Promise<{ testbed: Testbed; study: Study; reader: FactsReader; idle: number }> | undefined
  const open = async () => {
    const { testbed, study } = await openSolved()
    return {
      testbed,
      study,
      reader: new FactsReader(testbed.controllers, 1),
      idle: await idleUsage(testbed.manifest.id)
    }
  }
  const look = (id: string | undefined) => async (): Promise<number> => {
    opened ??= open()
    const { testbed, study, reader, idle } = await opened
    const labs = study.course.labs.filter((one) => id === undefined || one.id === id)
    const before = processorTime(testbed.manifest.id)
    const start = performance.now()
    await reader.probe({ facts: listExpectedFacts(labs), toExplain: [] })
    return processorTime(testbed.manifest.id) - before - idle * (performance.now() - start)
  }
  return ['ntp', 'memcached', 'galera', 'rabbitmq', 'pacemaker', 'haproxy', undefined].map((id) => ({
    what: `processor time of one probe run on a solved controller, ${id ?? 'all labs'}`,
    unit: 'ms',
    budget: id === undefined ? undefined : 400,
    runs: 10,
    needsLab: true,
    isOnlyByName: true,
    run: look(id)
  }))
}
