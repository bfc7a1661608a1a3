// This module tells whether this machine was restarted or has slept while the controllers ran. On a laptop both are
// normal.

import { readFile } from 'node:fs/promises'
import { uptime } from 'node:os'
import * as z from 'zod'
import { isInDesk } from '../../base/desk.ts'
import type { Sleep } from '../../base/own-process/sleep.ts'
import { readJson } from '../../progress/store/files.ts'
import type { Home } from '../../progress/store/home.ts'
import { readStartTime } from '../../progress/store/liveness.ts'
import { getServicePaths } from './paths.ts'

/** The id differs after each boot, and is the boot's time outside Linux. WSL restarts without booting the kernel. */
export const readBootId = async (): Promise<string> =>
  `${await readFile('/proc/sys/kernel/random/boot_id', 'utf8').catch(() => '')}${await readStartTime(1)}` ||
  new Date(Date.now() - uptime() * 1000).toISOString()

/** A correction of the clock moves the computed time of a boot by less than this many milliseconds. */
const clockDrift = 120_000

export const isSameBoot = (stored: string, present: string): boolean =>
  stored === '' ||
  stored === present ||
  (present.endsWith('Z') && Date.parse(present) - Date.parse(stored) < clockDrift)

const bootSchema = z.object({ boot: z.string().optional() })

/** Tells whether the testbed ran when this machine stopped. An instructor starts a desk with its controllers. */
export const wasRestarted = async (home: Home): Promise<boolean> => {
  const boot = (await readJson(getServicePaths(home).wanted, bootSchema))?.boot
  return boot !== undefined && !isSameBoot(boot, await readBootId()) && !isInDesk()
}

const sleepSchema = z.object({ from: z.number(), until: z.number() })

/** A sleep may explain what a cluster does for this many milliseconds afterwards. */
const mattersFor = 10 * 60_000

export const readRecentSleep = async (home: Home): Promise<Sleep | undefined> => {
  const sleep = await readJson(home.sleep, sleepSchema)
  return sleep !== undefined && Date.now() - sleep.until < mattersFor ? sleep : undefined
}
