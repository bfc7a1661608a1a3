// This module builds the state in which the work in a new workspace begins.

import { join } from 'node:path'
import { readText } from '../../base/files/read-text.ts'
import type { Job } from '../../base/job.ts'
import { nodeNames } from '../../base/topology.ts'
import { suppliesFolder } from '../../course/challenge/sheet.ts'
import { type CourseLab, listPackageSets } from '../../course/course.ts'
import { listFolderNames } from '../../course/load/files.ts'
import { fillPlaceholders, type Values } from '../../course/variables.ts'
import { findPristine } from '../../progress/snapshots/snapshot-names.ts'
import { getSlowness, type Testbed } from '../../progress/store/testbed.ts'
import { waitFor } from '../../progress/store/wait.ts'
import { judgeLabsOnce } from '../checking/scan.ts'
import { estimateCrowding } from '../inspect/longer-limits.ts'
import { withReaders } from '../snapshots/readiness.ts'
import { requireAllServices, restoreSnapshot } from '../snapshots/snapshots.ts'
import { providePackages } from '../solving/packages.ts'
import { makeDefects } from '../solving/plant.ts'
import { runText } from '../solving/run-script.ts'
import { applySolution, type OnSolve } from '../solving/solve.ts'

/** Asks the engine for a snapshot that the manifest does not list. A moved or rebuilt seat may have lost it. */
export const hasSnapshotKey = async ({ controllers }: Testbed, key: string): Promise<boolean> =>
  (await Promise.all(nodeNames.map((node) => controllers.snapshots.keys(node)))).every((keys) => keys.includes(key))

/** The image omits the documentation of packages. Without a lesson, some services have no other manual. */
const keepManuals = "echo 'path-include=/usr/share/doc/*' > /etc/dpkg/dpkg.cfg.d/quorate-manuals"

/** Copies the programs and the reference pages that a sheet names to the controllers. */
export const provideSupplies = async (
  open: Testbed,
  lab: CourseLab,
  values: Values,
  { signal }: Job
): Promise<void> => {
  const folder = join(lab.folder, suppliesFolder)
  const names = listFolderNames(folder).filter((name) => /^\w[\w.-]*$/.test(name))
  const commands = names.map(async (name) => {
    const text = fillPlaceholders(await readText(join(folder, name)), values).replaceAll('\r\n', '\n')
    const target = `-m ${text.startsWith('#!') ? 755 : 644} /dev/stdin /usr/share/doc/quorate/${name}`
    return `base64 -d <<< ${Buffer.from(text).toString('base64')} | install -D ${target}`
  })
  if (names.length > 0)
    await runText(open, suppliesFolder, ['set -e', ...(await Promise.all(commands))].join('\n'), nodeNames, {}, signal)
}

export interface Start {
  /** These labs get their reference solution. */
  readonly solved: readonly CourseLab[]
  /** The learner works on these labs. */
  readonly labs: readonly CourseLab[]
  readonly values: Values
  readonly onSolve: OnSolve
}

/** Brings the controllers from any state to the state in which the work begins. */
export const prepareControllers = async (
  open: Testbed,
  { solved, labs, values, onSolve }: Start,
  job: Job
): Promise<Testbed> => {
  const fresh = requireAllServices(await restoreSnapshot(open, findPristine(open.manifest), job))
  if (labs.some(({ challenge }) => challenge)) await runText(fresh, 'manuals', keepManuals, nodeNames, {}, job.signal)
  for (const lab of solved) await applySolution(fresh, lab, values, job, { onTask: (task) => onSolve(lab, task) })
  for (const lab of labs) {
    // A sheet may point to the manual in an optional package.
    for (const set of lab.challenge ? listPackageSets(lab) : [lab]) await providePackages(fresh, set, job)
    if (lab.challenge) await provideSupplies(fresh, lab, values, job)
    await makeDefects(fresh, lab, values, job)
  }
  return fresh
}

/** The checks may take this many milliseconds to follow a change on a fast machine. */
const settlingTime = 60_000

/** Waits until all checks of facts pass (`right`), or one check fails (`wrong`). Returns false after a time-out. */
export const waitUntilLabs = (
  wanted: 'right' | 'wrong',
  open: Testbed,
  labs: readonly CourseLab[],
  values: Values,
  { signal }: Job
): Promise<boolean> =>
  withReaders(open, async ({ facts }) => {
    facts.slowness = getSlowness(open) * estimateCrowding(labs.length)
    const isReached = async (): Promise<true | undefined> => {
      const judged = await judgeLabsOnce(facts, { values }, labs)
      const outcomes = [...(judged?.values() ?? [])].flat().map(({ outcome }) => outcome)
      const isRight = judged !== undefined && outcomes.every((outcome) => outcome === 'pass')
      const isWrong = outcomes.includes('fail') || outcomes.includes('not-yet')
      return (wanted === 'right' ? isRight : isWrong) || undefined
    }
    return (await waitFor(isReached, { limit: settlingTime * getSlowness(open), interval: 1000, signal })) === true
  })
