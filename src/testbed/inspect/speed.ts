// This module measures how slow the controllers are, compared with a machine on which all written time limits hold.

import * as z from 'zod'
import { type NodeName, nodeNames } from '../../base/topology.ts'
import type { Controllers } from '../../engines/engine.ts'
import { getHostSlowness, maxSlowness } from '../../engines/host-slowness.ts'
import { readJson, writeJson } from '../../progress/store/files.ts'
import type { Testbed } from '../../progress/store/testbed.ts'

/** The script prints three times in seconds. Starting programs is most of the work of checks and solutions. */
export const speedScript = `LC_ALL=C bash -c 'TIMEFORMAT="%R %U %S"; time for _ in 1 2 3 4 5; do systemctl --version; done >/dev/null' 2>&1`

/** On a fast machine, the script may take this many seconds. The reference machine takes half of that. */
const fastRun = 0.06

/** An answer gets this many milliseconds, times the known slowness. */
const answerLimit = 5000

/** Both factors are at least 1. */
export interface Speed {
  /** This factor goes by the clock, so it grows when other programs use the processors. */
  readonly slowness: number
  /** This factor goes by processor time, which other programs hardly change. */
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
  using channel = await controllers.openChannel(node)
  const answer = await channel.ask(speedScript, { milliseconds, bytes: 200 })
  return answer.kind === 'output' ? parseSpeed(answer.text) : undefined
}

/** Measures the factor for budgets, which is never above `slowness`, the factor for time limits. */
export const measureProcessor = async (controllers: Controllers, node: NodeName, slowness: number): Promise<number> => {
  const speed = await ask(controllers, node, answerLimit * slowness).catch(() => undefined)
  return Math.min(slowness, speed?.ofProcessor ?? 1)
}

/** Returns the best guess for the case that no controller can be measured. */
export const guessSlowness = ({ manifest }: Pick<Testbed, 'manifest'>): number =>
  Math.max(manifest.slowness, getHostSlowness())

/** Emulated processors are at least this slow. Three such machines take over three minutes to boot on two cores. */
const ofEmulation = 10

/** A new testbed is measured only after its first boot. Until then, emulated controllers get longer time limits. */
export const guessFirstSlowness = async (testbed: Testbed): Promise<Testbed> => {
  if (!(await testbed.controllers.isEmulated?.())) return testbed
  const manifest = { ...testbed.manifest, slowness: Math.max(testbed.manifest.slowness, ofEmulation) }
  return { ...testbed, manifest, slowness: guessSlowness({ manifest }) }
}

/** Measures the first controller that runs. @returns undefined if none runs, or if it does not answer */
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

/** A measurement counts for this many milliseconds. */
const freshFor = 60_000

/** Returns the present factor for time limits. All commands of a home share one measurement a minute. */
export const readSlowness = async (testbed: Testbed): Promise<number> => {
  const known = await readJson(testbed.home.speed, measuredSchema).catch(() => undefined)
  if (known !== undefined && Math.abs(Date.now() - known.at) < freshFor) return known.slowness
  const speed = await measureSpeed(testbed)
  if (speed === undefined) return guessSlowness(testbed)
  await writeJson(testbed.home.speed, { at: Date.now(), slowness: speed.slowness }).catch(() => undefined)
  return speed.slowness
}
