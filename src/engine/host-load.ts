// Whether other programs take the processors from the controllers. The controllers' own load is the learner's business.

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { isHostOverloaded } from './host-slowness.ts'

/** Processor time so far, in milliseconds. */
export interface LoadSample {
  readonly total: number
  readonly idle: number
  /** By the name of the container. */
  readonly containers: ReadonlyMap<string, number>
}

/** The machine is overloaded if hardly any time is left, and programs outside the lab's containers take a third of it. */
export const isOverloadedBetween = (before: LoadSample, after: LoadSample): boolean => {
  const total = after.total - before.total
  const idle = after.idle - before.idle
  let ofOthers = total - idle
  for (const [name, used] of after.containers) {
    const earlier = before.containers.get(name) ?? 0
    // The count begins again at each boot.
    ofOthers -= used >= earlier ? used - earlier : used
  }
  return idle < total / 10 && ofOthers > total / 3
}

const cgroups = '/sys/fs/cgroup'

const readSample = (labId: string): LoadSample => {
  const isVersion1 = existsSync(join(cgroups, 'cpuacct'))
  const folder = isVersion1 ? join(cgroups, 'cpuacct') : cgroups
  const usedBy = (name: string): number =>
    isVersion1
      ? Number(readFileSync(join(folder, name, 'cpuacct.usage'), 'utf8')) / 1e6
      : Number(/^usage_usec (\d+)/m.exec(readFileSync(join(folder, name, 'cpu.stat'), 'utf8'))?.[1]) / 1e3
  const names = readdirSync(folder).filter((name) => name.startsWith('lxc.payload.') && name.includes(labId))
  // In hundredths of a second: user, nice, system, idle, iowait, irq, softirq, steal.
  const times = readFileSync('/proc/stat', 'utf8')
    .split(/\s+/, 9)
    .slice(1)
    .map((ticks) => Number(ticks) * 10)
  const [, nice = 0, , idle = 0, iowait = 0] = times
  return {
    total: times.reduce((sum, time) => sum + time, 0),
    // Programs of low priority give way to the controllers.
    idle: idle + iowait + nice,
    containers: new Map(names.map((name) => [name, usedBy(name)]))
  }
}

const trySample = (labId: string): LoadSample | undefined => {
  try {
    return readSample(labId)
  } catch {
    // This is not Linux, or a container has just stopped.
    return undefined
  }
}

/**
 * Makes a function that tells whether this machine was overloaded since its last call. Without containers, the load average
 * decides: virtual machines add to it no more than their few processors.
 */
export const newLoadGauge = (labId: string): (() => boolean) => {
  let last: LoadSample | undefined
  return () => {
    const before = last
    last = trySample(labId)
    if (last === undefined || last.containers.size === 0) return isHostOverloaded()
    return before !== undefined && isOverloadedBetween(before, last)
  }
}
