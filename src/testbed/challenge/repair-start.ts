// This module brings the controllers to the start of a repair, as homework and in an exam: solved, and then broken.

import { hash } from 'node:crypto'
import { environmentError, QuorateError } from '../../base/errors.ts'
import { readText } from '../../base/files/read-text.ts'
import type { Job } from '../../base/job.ts'
import { drawExamRepairs } from '../../course/challenge/draw.ts'
import { listComplaints, type Repair } from '../../course/challenge/repairs.ts'
import type { CourseLab } from '../../course/course.ts'
import { listSolutionScripts } from '../../course/scripts.ts'
import type { Values } from '../../course/variables.ts'
import { sealMistake } from '../../progress/journal/challenges.ts'
import { appendJournal } from '../../progress/journal/journal.ts'
import { findSnapshot } from '../../progress/snapshots/snapshot-names.ts'
import { saveManifest, type Testbed } from '../../progress/store/testbed.ts'
import { deleteDroppedSnapshots, requireAllServices, restoreSnapshot, saveSnapshot } from '../snapshots/snapshots.ts'
import { plantMistakes } from '../solving/plant.ts'
import { hasSnapshotKey, prepareControllers, provideSupplies, type Start, waitUntilLabs } from '../workspace/prepare.ts'
import { lookForSymptom } from './symptom.ts'

const solvedPoint = 'challenge/solved'

const listIds = (labs: readonly CourseLab[]): string => labs.map(({ id }) => id).join(', ')

/** A snapshot of the solved lab is outdated when the values or the solutions have changed. */
const digestOf = async ({ solved, labs, values }: Start): Promise<string> => {
  const scripts = (await Promise.all(solved.map((lab) => listSolutionScripts(lab)))).flat()
  return hash(
    'sha256',
    JSON.stringify([values, listIds(labs), ...(await Promise.all(scripts.map(({ file }) => readText(file))))])
  )
}

/** Solves the labs, or restores the last solved snapshot, which is in no list as it is not the learner's work. */
export const reachSolved = async (
  open: Testbed,
  labs: readonly CourseLab[],
  start: Start,
  job: Job
): Promise<Testbed> => {
  const digest = await digestOf(start)
  const { solvedForRepairs: kept } = open.manifest
  const isKept = kept?.digest === digest && (await hasSnapshotKey(open, kept.snapshot.key))
  const solved = isKept
    ? requireAllServices(await restoreSnapshot(open, kept.snapshot, job))
    : await prepareControllers(open, start, job)
  job.report({ step: 'wait-for-checks' })
  if (!(await waitUntilLabs('right', solved, labs, start.values, job))) {
    // The next try must not begin with the same snapshot.
    if (kept) await saveManifest(solved, { ...solved.manifest, solvedForRepairs: { ...kept, digest: '' } })
    throw environmentError('repair-not-ready', { lab: listIds(labs) })
  }
  if (isKept) {
    for (const lab of labs) await provideSupplies(solved, lab, start.values, job)
    return solved
  }
  const dropped = [...(solved.manifest.dropped ?? []), ...(kept ? [kept.snapshot.key] : [])]
  const cleared = await deleteDroppedSnapshots(
    await saveManifest(solved, { ...solved.manifest, dropped, solvedForRepairs: undefined })
  )
  const saved = { ...cleared, manifest: await saveSnapshot(cleared, solvedPoint, job) }
  const noted = await saveManifest(saved, {
    ...saved.manifest,
    snapshots: saved.manifest.snapshots.filter(({ name }) => name !== solvedPoint),
    solvedForRepairs: { digest, snapshot: findSnapshot(saved.manifest, solvedPoint) }
  })
  // Galera may lose its majority if a mistake stops a node directly after the snapshot has frozen all three.
  if (await waitUntilLabs('right', noted, labs, start.values, job)) return noted
  throw environmentError('repair-not-ready', { lab: listIds(labs) })
}

/** @returns whether the scripts have worked, each complaint is true, and a check notices a mistake */
export const breakLab = async (
  open: Testbed,
  lab: CourseLab,
  mistakes: readonly Repair[],
  values: Values,
  job: Job
): Promise<boolean> => {
  try {
    await plantMistakes(open, lab, mistakes, values, job)
  } catch (error) {
    // The script of a second mistake may need a service that the first mistake has broken.
    if (error instanceof QuorateError && ['script-failed', 'script-too-slow'].includes(error.code)) return false
    throw error
  }
  // A second mistake may hide the symptom of the first mistake.
  for (const complaint of listComplaints(mistakes))
    if (!(await lookForSymptom(open, complaint, values, job)).isShown) return false
  return waitUntilLabs('wrong', open, [lab], values, job)
}

/** Builds the start of an exam that has repairs. Each learner draws one mistake for each of these labs. */
export const prepareExamRepairs = async (
  before: Testbed,
  { exam, seed }: { readonly exam: string; readonly seed: string },
  start: Start,
  job: Job
): Promise<Testbed> => {
  const labs = start.labs.filter(({ challenge }) => challenge === 'repair')
  let open = before
  for (const draw of drawExamRepairs(labs, { seed: `${seed}:${exam}`, release: before.manifest.release })) {
    open = await reachSolved(open, labs, start, job)
    job.report({ step: 'make-mistakes' })
    const mistakes: string[] = []
    for (const { lab, repair } of draw) {
      if (!(await breakLab(open, lab, [repair], start.values, job))) break
      mistakes.push(sealMistake(lab.id, repair.name))
    }
    if (mistakes.length < labs.length) continue
    await appendJournal(open.home, { event: 'mistakes-planted', mistakes })
    return open
  }
  throw environmentError('repair-not-ready', { lab: listIds(labs) })
}
