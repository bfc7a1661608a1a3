// This module finds out whether other programs take the processors from the controllers. The controllers' own load does
// not count.

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { availableParallelism, loadavg } from 'node:os'
import { basename, join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { stripControl } from '../base/text/control.ts'
import { isHostOverloaded } from './host-slowness.ts'

/** A sample has the processor time so far, in milliseconds. */
export interface LoadSample {
  readonly total: number
  readonly idle: number
  /** The key is the name of the container. */
  readonly containers: ReadonlyMap<string, number>
}

/**
 * The machine is overloaded if hardly any time is idle, and programs outside the testbed take a third of the time.
 * @param spare the share of idle time that is enough
 */
export const isOverloadedBetween = (before: LoadSample, after: LoadSample, spare = 0.1): boolean => {
  const total = after.total - before.total
  const idle = after.idle - before.idle
  let ofOthers = total - idle
  for (const [name, used] of after.containers) {
    const earlier = before.containers.get(name) ?? 0
    // The count begins again at each boot.
    ofOthers -= used >= earlier ? used - earlier : used
  }
  return idle < total * spare && ofOthers > total / 3
}

const cgroups = '/sys/fs/cgroup'
const containerPrefix = 'lxc.payload.'

/** @param labId is in the names of the containers that are read */
const readSample = (labId: string): LoadSample => {
  const isVersion1 = existsSync(join(cgroups, 'cpuacct'))
  const folder = isVersion1 ? join(cgroups, 'cpuacct') : cgroups
  const usedBy = (name: string): number =>
    isVersion1
      ? Number(readFileSync(join(folder, name, 'cpuacct.usage'), 'utf8')) / 1e6
      : Number(/^usage_usec (\d+)/m.exec(readFileSync(join(folder, name, 'cpu.stat'), 'utf8'))?.[1]) / 1e3
  const names = readdirSync(folder).filter((name) => name.startsWith(containerPrefix) && name.includes(labId))
  // The times are in hundredths of a second: user, nice, system, idle, iowait, irq, softirq, steal.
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
    // The system is not Linux, or a container has just stopped.
    return undefined
  }
}

/**
 * Makes a function that tells whether this machine was overloaded since the last call. Without containers,
 * the load average decides, because virtual machines add no more than their few processors to that average.
 */
export const createLoadGauge = (labId: string): (() => boolean) => {
  let last: LoadSample | undefined
  return () => {
    const before = last
    last = trySample(labId)
    if (last === undefined || last.containers.size === 0) return isHostOverloaded()
    return before !== undefined && isOverloadedBetween(before, last)
  }
}

export interface BusyProgram {
  readonly name: string
  readonly isContainer: boolean
  /** All processors together are 100 percent. */
  readonly percent: number
}

/** A usage is the processor time so far of one process or container, in milliseconds. */
export interface Usage extends Omit<BusyProgram, 'percent'> {
  readonly id: string
  readonly used: number
}

/** Returns the three programs that used the most time between two samples. Processes with one name are one program. */
export const rankPrograms = (
  before: readonly Usage[],
  after: readonly Usage[],
  total: number
): readonly BusyProgram[] => {
  const earlier = new Map(before.map(({ id, used }) => [id, used]))
  const programs = [...Map.groupBy(after, ({ name }) => name)].map(([name, same]) => {
    const used = same.reduce((sum, { id, used }) => sum + Math.max(0, used - (earlier.get(id) ?? 0)), 0)
    return { name, isContainer: same.some(({ isContainer }) => isContainer), percent: Math.round((100 * used) / total) }
  })
  return programs
    .filter(({ percent }) => percent >= 5)
    .toSorted((one, other) => other.percent - one.percent)
    .slice(0, 3)
}

const readProcess = (id: string): readonly Usage[] => {
  try {
    if (readFileSync(`/proc/${id}/cgroup`, 'utf8').includes(containerPrefix)) return []
    // The name may have spaces and brackets. The times are the 14th and 15th field.
    const [, name = '', rest = ''] = /\((.*)\) (.*)/s.exec(readFileSync(`/proc/${id}/stat`, 'utf8')) ?? []
    const [user = 0, system = 0] = rest.split(' ').slice(11).map(Number)
    // The name in `stat` is a thread's name, such as Node's `MainThread`. Only kernel processes have no command line.
    const [command = ''] = readFileSync(`/proc/${id}/cmdline`, 'utf8').split('\0')
    return [
      { id, name: stripControl(basename(command) || name).slice(0, 40), isContainer: false, used: (user + system) * 10 }
    ]
  } catch {
    // The process has just ended.
    return []
  }
}

/** Reads the usage of all containers outside the testbed, and of all other processes outside of containers. */
const readUsages = (labId: string): readonly Usage[] => [
  ...[...(trySample('')?.containers ?? [])]
    .filter(([id]) => !id.includes(labId))
    .map(([id, used]) => ({ id, name: id.slice(containerPrefix.length), isContainer: true, used })),
  ...readdirSync('/proc')
    .filter((id) => /^\d+$/.test(id) && Number(id) !== process.pid)
    .flatMap(readProcess)
]

/** The programs are watched for this time, in milliseconds. */
const sampleTime = 1000

/** A warning comes earlier than an overload, because the sample is short and the experiments have not begun. */
const spareForWarning = 0.3

/** Finds the programs that keep this machine busy. Only Linux names them. @returns undefined if there is idle time */
export const findBusyPrograms = async (labId: string): Promise<readonly BusyProgram[] | undefined> => {
  const first = trySample(labId)
  if (first === undefined) return isHostOverloaded() ? [] : undefined
  const hasContainers = first.containers.size > 0
  // A quiet machine need not wait for a sample.
  const mayBeBusy = hasContainers ? (loadavg()[0] ?? 0) >= availableParallelism() : isHostOverloaded()
  if (!mayBeBusy) return undefined
  const before = readUsages(labId)
  await pause(sampleTime)
  const [last, after] = [trySample(labId), readUsages(labId)]
  if (last === undefined || (hasContainers && !isOverloadedBetween(first, last, spareForWarning))) return undefined
  return rankPrograms(before, after, last.total - first.total)
}
