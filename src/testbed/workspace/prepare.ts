// This module builds the state in which the work in a new workspace begins.

import { join } from 'node:path'
import { QuorateError } from '../../base/errors.ts'
import { readText } from '../../base/files/read-text.ts'
import type { Job } from '../../base/job.ts'
import { pause } from '../../base/pause.ts'
import { nodeNames } from '../../base/topology.ts'
import { suppliesFolder } from '../../course/challenge/sheet.ts'
import { type CourseLab, listPackageSets } from '../../course/course.ts'
import { listFolderNames } from '../../course/load/files.ts'
import { fillPlaceholders, type Values } from '../../course/variables.ts'
import { findPristine } from '../../progress/snapshots/snapshot-names.ts'
import type { SolvedStart } from '../../progress/store/manifest.ts'
import { getSlowness, reloadManifest, type Testbed } from '../../progress/store/testbed.ts'
import { waitFor } from '../../progress/store/wait.ts'
import { judgeLabsOnce } from '../checking/scan.ts'
import { estimateCrowding } from '../inspect/longer-limits.ts'
import { withReaders } from '../snapshots/readiness.ts'
import { requireAllServices, restoreSnapshot } from '../snapshots/snapshots.ts'
import { downloadAhead, providePackages } from '../solving/packages.ts'
import { makeDefects } from '../solving/plant.ts'
import { runText } from '../solving/run-script.ts'
import { isScriptError, solveSideBySide } from '../solving/side-by-side.ts'
import { applySolution, type OnSolve } from '../solving/solve.ts'
import {
  findLongestStart,
  forgetStarts,
  keepSolvedStart,
  type StartContents,
  type StartStamps,
  stampStart
} from './solved-starts.ts'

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

export interface Start extends StartContents {
  /** The caller provides the packages of these labs after the start is kept. */
  readonly later?: readonly CourseLab[]
  readonly onSolve: OnSolve
}

/** Restores a kept start, or else the untouched controllers, and does the steps that are missing there. */
const buildFrom = async (
  open: Testbed,
  base: SolvedStart | undefined,
  { labs, later = [], values, onSolve }: Start,
  stamps: StartStamps,
  job: Job
): Promise<Testbed> => {
  const fresh = requireAllServices(await restoreSnapshot(open, base?.snapshot ?? findPristine(open.manifest), job))
  if (stamps.isOfChallenge) await runText(fresh, 'manuals', keepManuals, nodeNames, {}, job.signal)
  const missing = [...stamps.ofSolved].flatMap(([lab, stamp]) => (base?.stamps.includes(stamp) ? [] : lab))
  await using _download = downloadAhead(fresh, missing.length === 0 ? [] : [...missing, ...labs, ...later])
  await solveSideBySide(missing, (lab, turns) =>
    applySolution(fresh, lab, values, job, { onTask: (task) => onSolve(lab, task), turns, isForStart: true })
  )
  for (const lab of labs) {
    // A sheet may point to the manual in an optional package.
    for (const set of lab.challenge ? listPackageSets(lab) : [lab]) await providePackages(fresh, set, job)
    if (lab.challenge) await provideSupplies(fresh, lab, values, job)
    await makeDefects(fresh, lab, values, job)
  }
  return fresh
}

/** Brings the controllers from any state to a start whose values no other workspace will have. */
export const prepareControllers = async (open: Testbed, start: Start, job: Job): Promise<Testbed> =>
  buildFrom(open, undefined, start, await stampStart(start), job)

/** Within this many milliseconds after a long freeze, Galera loses its primary component, and forms it again. */
const afterFreeze = 4000

/**
 * Brings the controllers from any state to a start, and keeps that start for later workspaces with the same values.
 * @param checked these labs have to pass there
 * @param breaksNext is true if the caller makes mistakes next
 * @returns undefined if the labs do not pass
 */
export const reachSolvedStart = async (
  open: Testbed,
  start: Start,
  { checked, breaksNext }: { readonly checked: readonly CourseLab[]; readonly breaksNext: boolean },
  job: Job
): Promise<Testbed | undefined> => {
  const stamps = await stampStart(start)
  const base = await findLongestStart(open, stamps)
  // The next try must not begin with a snapshot that may be the cause of a failure.
  const forgetBase = async (): Promise<undefined> => {
    if (base) await forgetStarts(await reloadManifest(open), [base])
  }
  const built = await buildFrom(open, base, start, stamps, job).catch(async (error: unknown) => {
    if (isScriptError(error) || (error instanceof QuorateError && error.code === 'services-not-back'))
      await forgetBase()
    throw error
  })
  if (start.solved.length === 0) return built
  job.report({ step: 'wait-for-checks' })
  if (!(await waitUntilLabs('right', built, checked, start.values, job))) return forgetBase()
  if (base?.stamps.length === stamps.all.length) return built
  const kept = await keepSolvedStart(built, stamps, job)
  if (!breaksNext) return kept
  // The script of a mistake would fail while a cluster forms again after the freeze.
  await pause(afterFreeze * getSlowness(kept), job.signal)
  return (await waitUntilLabs('right', kept, checked, start.values, job)) ? kept : undefined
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
