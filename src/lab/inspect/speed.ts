// How slow the controllers are now, compared with a machine on which all time limits hold as they are written.

import * as z from 'zod'
import { type NodeName, nodeNames } from '../../common/topology.ts'
import type { Controllers } from '../../engine/engine.ts'
import { hostSlowness, maxSlowness } from '../../engine/host-slowness.ts'
import { readJson, writeJson } from '../store/files.ts'
import type { Testbed } from '../store/testbed.ts'

/** Starts a program with many libraries, which is most of the work of checks and solutions. Prints three times, in seconds. */
export const speedScript = `LC_ALL=C bash -c 'TIMEFORMAT="%R %U %S"; time for _ in 1 2 3 4 5; do systemctl --version; done >/dev/null' 2>&1`

/** Seconds that the script may take on a machine that counts as fast. The reference machine takes half of it. */
const fastRun = 0.06

/** Milliseconds for an answer, times the slowness that is known. */
const answerLimit = 5000

/** Factors, at least 1. */
export interface Speed {
  /** By the clock: it grows when other programs use the processors. */
  readonly slowness: number
  /** By processor time, which other programs hardly change. */
  readonly ofProcessor: number
}

const factorOf = (seconds: number): number =>
  Math.min(maxSlowness, Math.max(1, Math.round((seconds / fastRun) * 10) / 10))

/** @param printed the output of `speedScript` */
export const parseSpeed = (printed: string): Speed | undefined => {
  const [, real, user, system] = /^(\d+\.\d+) (\d+\.\d+) (\d+\.\d+)$/.exec(printed.trim()) ?? []
  if (real === undefined) return undefined
  return { slowness: factorOf(Number(real)), ofProcessor: factorOf(Number(user) + Number(system)) }
}

const ask = async (controllers: Controllers, node: NodeName, milliseconds: number): Promise<Speed | undefined> => {
  const channel = await controllers.openChannel(node)
  const answer = await channel.ask(speedScript, { milliseconds, bytes: 200 }).finally(() => channel.close())
  return answer.kind === 'output' ? parseSpeed(answer.text) : undefined
}

/** The factor for budgets now. It is never above `slowness`, the factor for time limits. */
export const measureProcessor = async (controllers: Controllers, node: NodeName, slowness: number): Promise<number> => {
  const speed = await ask(controllers, node, answerLimit * slowness).catch(() => undefined)
  return Math.min(slowness, speed?.ofProcessor ?? 1)
}

/** The best guess where no controller can be measured. */
export const guessSlowness = ({ manifest }: Pick<Testbed, 'manifest'>): number =>
  Math.max(manifest.slowness, hostSlowness())

/** The least slowness of emulated processors. Three such machines take more than three minutes to boot on two cores. */
const ofEmulation = 10

/** A new lab is measured only after its first boot. Until then, emulated controllers get longer time limits. */
export const guessFirstSlowness = async (testbed: Testbed): Promise<Testbed> => {
  if (!(await testbed.controllers.isEmulated?.())) return testbed
  const manifest = { ...testbed.manifest, slowness: Math.max(testbed.manifest.slowness, ofEmulation) }
  return { ...testbed, manifest, slowness: guessSlowness({ manifest }) }
}

/** Measures the first controller that runs. @returns undefined where there is none, or where it does not answer */
export const measureSpeed = async (testbed: Testbed): Promise<Speed | undefined> => {
  try {
    for (const node of nodeNames) {
      if ((await testbed.controllers.stateOf(node)) !== 'running') continue
      return await ask(testbed.controllers, node, answerLimit * guessSlowness(testbed))
    }
  } catch {
    // The command that needs this controller explains what is wrong with it.
  }
  return undefined
}

const measuredSchema = z.object({ at: z.number(), slowness: z.number().min(1).max(maxSlowness) })

/** For how many milliseconds a measurement counts. */
const freshFor = 60_000

/** The factor for time limits now. All commands of a home share one measurement a minute. */
export const readSlowness = async (testbed: Testbed): Promise<number> => {
  const known = await readJson(testbed.home.speed, measuredSchema).catch(() => undefined)
  if (known !== undefined && Math.abs(Date.now() - known.at) < freshFor) return known.slowness
  const speed = await measureSpeed(testbed)
  if (speed === undefined) return guessSlowness(testbed)
  await writeJson(testbed.home.speed, { at: Date.now(), slowness: speed.slowness }).catch(() => undefined)
  return speed.slowness
}
