// What the wandering learner can do and see, on controllers in memory and on real ones.

import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { assert } from 'vitest'
import type { TestbedContext } from '../../../src/testbed/machines/session.ts'
import type { Ran } from '../../support/program.ts'

export const courseFolder = resolve('test/fixtures/courses/wander')

/** The labs that share the workspace of the course. */
export const labs = ['clock', 'cache', 'store', 'api']
export const tasks = ['install', 'start']

/** The solution of each task, by the name of the file that it writes. */
export const scripts = new Map(
  [...labs, 'side'].flatMap((lab, at) =>
    tasks.map((task, place) => [
      `${lab}.${task}`,
      readFileSync(`${courseFolder}/0${at + 1}-${lab}/solution/0${place + 1}-${task}.sh`, 'utf8')
    ])
  )
)

/** The files of /srv/wander. `LAB.TASK` says who did that task. With `mistake`, the store cannot start. */
export type Disk = Readonly<Record<string, string>>

export interface Disturbance {
  /** The learner is at a terminal, and declines each question. */
  readonly saysNo?: boolean
  /** The number of probe runs in which the store does not answer in time. */
  readonly timeOuts?: number
}

export interface System {
  readonly context: TestbedContext
  /** Runs a command with `--yes`. With `killAt`, from 0 to 1, it is killed on its way, and ends with 137. */
  quorate(args: readonly string[], killAt?: number): Promise<Ran>
  /** Runs a script on all controllers, as in a shell: Quorate does not see it. */
  shell(script: string): Promise<void>
  /** Applies until the next call. Real controllers do not have it. */
  disturb?(how: Disturbance): void
  readDisk(): Promise<Disk>
  countSubmissions(): Promise<number>
  /** The path of a file that outlives the home. */
  pathOf(name: string): string
  /** Deletes the home, while its controllers keep running. */
  loseHome(): Promise<void>
}

export const succeed = async (system: System, ...args: string[]) => {
  const ran = await system.quorate(args)
  assert.equal(ran.code, 0, `${args.join(' ')}: ${ran.stderr}`)
  return ran
}

/** Reads the state and the points of each lab from the output of `labs`. */
export const parseScreen = (text: string) => (lab: string) => {
  const [, state, points] = new RegExp(`The ${lab} +(\\w+(?: before)?) +(\\d+)/`).exec(text) ?? []
  return { state, points: Number(points) }
}

export const readScreen = async (system: System) => parseScreen((await succeed(system, 'labs')).stdout)
