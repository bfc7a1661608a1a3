import { createHash } from 'node:crypto'
import { rm, stat, utimes } from 'node:fs/promises'
import { setTimeout as pause } from 'node:timers/promises'
import * as z from 'zod'
import { environmentError } from '../../base/errors.ts'
import { startInBackground } from '../../base/programs/background.ts'
import type { HostService } from '../../base/topology.ts'
import { version } from '../../base/version.ts'
import { readJson, removeFile, writeJson } from '../../progress/store/files.ts'
import type { Home } from '../../progress/store/home.ts'
import { acquireLock, findHolder, type Holder, type Lock } from '../../progress/store/lock.ts'
import { readBootId } from './interruptions.ts'
import { getServicePaths } from './paths.ts'
import { serviceStates } from './servers/service.ts'

const wantedSchema = z.object({ lab: z.string() })

/** Returns the id of the testbed whose services should run, if any. */
export const findWantedTestbed = async (home: Home): Promise<string | undefined> =>
  (await readJson(getServicePaths(home).wanted, wantedSchema))?.lab

const stateSchema = z.object({
  pid: z.int(),
  time: z.enum(serviceStates),
  bmc: z.enum(serviceStates),
  pager: z.enum(serviceStates),
  store: z.enum(serviceStates),
  strip: z.enum(serviceStates)
})
export type ReportedState = z.infer<typeof stateSchema>

export const reportState = (home: Home, state: ReportedState): Promise<void> =>
  writeJson(getServicePaths(home).state, state)

/** A new process gets this many milliseconds to take the lock. */
const maxStartTime = 5000

const wasJustStarted = async (home: Home): Promise<boolean> => {
  const { mtimeMs } = await stat(getServicePaths(home).wanted).catch(() => ({ mtimeMs: 0 }))
  return Date.now() - mtimeMs < maxStartTime
}

/** `starting` means that the process has just been started, and `stopped` means that there is no process. */
export const hostServiceStates = [...serviceStates, 'starting', 'stopped'] as const
export type HostServices = Readonly<Record<HostService, (typeof hostServiceStates)[number]>>

const allIn = (state: HostServices['time']): HostServices => ({
  time: state,
  bmc: state,
  pager: state,
  store: state,
  strip: state
})

export const readHostServices = async (home: Home): Promise<HostServices> => {
  const paths = getServicePaths(home)
  const holder = await findHolder(paths.lock)
  if (holder === undefined) return allIn((await wasJustStarted(home)) ? 'starting' : 'stopped')
  // The file may still come from the last process, which may have been another version.
  const reported = await readJson(paths.state, stateSchema).catch(() => undefined)
  const { pid, ...states } = reported ?? { pid: undefined, ...allIn('starting') }
  return pid === holder.pid ? states : allIn('starting')
}

/** Returns the command in the lock of the services' process. It differs between testbeds, versions and builds. */
const serviceCommand = async (lab: string, program: string): Promise<string> => {
  const { mtimeMs } = await stat(program)
  const build = createHash('sha256').update(`${version}\n${program}\n${mtimeMs}`).digest('hex').slice(0, 12)
  return `quorate serve, lab ${lab}, build ${build}`
}

/**
 * Starts the services of a testbed if they should run but do not, or belong to another version. The function does not
 * wait for them. @param program the file that starts Quorate
 */
export const ensureHostServices = async (home: Home, lab: string, program: string): Promise<void> => {
  if ((await findWantedTestbed(home)) !== lab) return
  const paths = getServicePaths(home)
  if ((await findHolder(paths.lock))?.command === (await serviceCommand(lab, program))) return
  const now = new Date()
  // From now on, the services count as `starting`. The file is missing if they were stopped meanwhile.
  await utimes(paths.wanted, now, now).catch(() => undefined)
  startInBackground({
    file: process.execPath,
    args: [program, 'serve'],
    environment: { ...process.env, QUORATE_HOME: home.folder },
    log: paths.log
  })
}

/** Stores that the services of this testbed should run. `ensureHostServices` starts them. */
export const requestHostServices = async (home: Home, lab: string): Promise<void> =>
  writeJson(getServicePaths(home).wanted, { lab, boot: await readBootId() })

/** The process gets this many milliseconds to complete its power actions, and to end by itself. */
const endLimit = 10_000

/** @returns false if the process belongs to another user */
const sendSignal = (pid: number, signal: NodeJS.Signals): boolean => {
  try {
    return process.kill(pid, signal)
  } catch (error) {
    return error instanceof Error && 'code' in error && error.code === 'ESRCH'
  }
}

/** Ends the holder of a lock with SIGTERM, then SIGKILL. @throws environment error `lab-busy` if that fails */
const endProcess = async (path: string, { pid, born, command, since }: Holder): Promise<void> => {
  const isThere = async (): Promise<boolean> => {
    const holder = await findHolder(path)
    return holder?.pid === pid && holder.born === born
  }
  for (const signal of ['SIGTERM', 'SIGKILL'] as const) {
    if (!sendSignal(pid, signal)) break
    const until = Date.now() + endLimit
    while (Date.now() < until) {
      if (!(await isThere())) return
      await pause(20)
    }
  }
  throw environmentError('lab-busy', { pid, command, since })
}

/** Ends the process of the services. If they are still wanted, the next command starts another process. */
export const endServiceProcess = async (home: Home): Promise<void> => {
  const { lock } = getServicePaths(home)
  const holder = await findHolder(lock)
  if (holder !== undefined) await endProcess(lock, holder)
}

/** Ends the services, so that no command starts them again. */
export const stopHostServices = async (home: Home): Promise<void> => {
  // The file is removed first, because a starting process checks the file after it has taken the lock.
  await removeFile(getServicePaths(home).wanted)
  await endServiceProcess(home)
}

/** Ends the services and removes their files, such as the certificate and the fencing history. */
export const removeHostServices = async (home: Home): Promise<void> => {
  await stopHostServices(home)
  await rm(home.hostServices, { recursive: true, force: true })
}

/** Ends a process of another version or testbed first. @returns undefined if this version runs the services */
export const acquireServiceLock = async (home: Home, lab: string, program: string): Promise<Lock | undefined> => {
  const path = getServicePaths(home).lock
  const call = await serviceCommand(lab, program)
  for (;;) {
    const holder = await findHolder(path)
    if (holder?.command === call) return undefined
    if (holder !== undefined) await endProcess(path, holder)
    try {
      return await acquireLock(path, call)
    } catch (error) {
      // Another process was faster, so the loop examines that process, too.
      if ((await findHolder(path)) === undefined) throw error
    }
  }
}
