// Begins a challenge on the controllers, with the steps of an exam.

import { hash, randomBytes } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { environmentError, QuorateError } from '../../common/errors.ts'
import type { Job } from '../../common/job.ts'
import { topologyOf } from '../../common/topology.ts'
import { asChallenge } from '../../course/challenge/challenge.ts'
import { drawRepairs } from '../../course/challenge/draw.ts'
import type { ChallengeKind } from '../../course/challenge/kinds.ts'
import { type Course, type CourseLab, neededFor } from '../../course/course.ts'
import type { MistakeDefinition } from '../../course/schema/lab.ts'
import { solutionScripts } from '../../course/scripts.ts'
import { drawValues, type Values } from '../../course/variables.ts'
import { judgeOnce } from '../checking/scan.ts'
import { withReaders } from '../snapshots/readiness.ts'
import { findSnapshot } from '../snapshots/snapshot-names.ts'
import { requireAllServices, restoreSnapshot } from '../snapshots/snapshots.ts'
import { makeMistakes, type OnSolve } from '../solving/solve.ts'
import { keyOfValues, listChallengeRuns } from '../store/challenges.ts'
import { readJournal } from '../store/journal.ts'
import { readLearner } from '../store/learner.ts'
import { type OpenLab, slownessOf } from '../store/open-lab.ts'
import { waitFor } from '../store/wait.ts'
import {
  enterSitting,
  hasSnapshotKey,
  prepareControllers,
  type Start,
  saveHomework,
  saveStartPoint,
  withRecord,
  withSnapshot
} from '../workspace/prepare.ts'

const solvedPoint = 'challenge/solved'

/** How long the checks may take to follow a change, in milliseconds on a fast machine. */
const settlingTime = 60_000

/** Waits until all plain checks pass, or until one does not. @returns whether that happened in time */
const waitUntil = (
  wanted: 'right' | 'wrong',
  open: OpenLab,
  lab: CourseLab,
  values: Values,
  { signal }: Job
): Promise<boolean> =>
  withReaders(open, async ({ facts }) => {
    const isReached = async (): Promise<true | undefined> => {
      const outcomes = ((await judgeOnce(facts, { values }, [lab]))?.get(lab) ?? []).map(({ outcome }) => outcome)
      const isRight = outcomes.length > 0 && outcomes.every((outcome) => outcome === 'pass')
      const isWrong = outcomes.includes('fail') || outcomes.includes('not-yet')
      return (wanted === 'right' ? isRight : isWrong) || undefined
    }
    return (await waitFor(isReached, { limit: settlingTime * slownessOf(open), interval: 1000, signal })) === true
  })

/** A snapshot of the solved lab is outdated when the values or the solutions have changed. */
const digestOf = async ({ solved, values }: Start): Promise<string> => {
  const scripts = (await Promise.all(solved.map((lab) => solutionScripts(lab)))).flat()
  return hash(
    'sha256',
    JSON.stringify([values, ...(await Promise.all(scripts.map(({ file }) => readFile(file, 'utf8'))))])
  )
}

/** Solves the lab, or restores the snapshot of the last time. That snapshot is in no list, because it is not the learner's work. */
const reachSolved = async (open: OpenLab, lab: CourseLab, start: Start, job: Job): Promise<OpenLab> => {
  const digest = await digestOf(start)
  const { solvedForRepairs: kept } = open.record
  const isKept = kept?.digest === digest && (await hasSnapshotKey(open, kept.snapshot.key))
  const solved = isKept
    ? requireAllServices(await restoreSnapshot(open, kept.snapshot, job))
    : await prepareControllers(open, start, job)
  job.report({ step: 'wait-for-checks' })
  if (!(await waitUntil('right', solved, lab, start.values, job))) {
    // The next try must not begin with the same snapshot.
    if (kept) await withRecord(solved, { ...solved.record, solvedForRepairs: { ...kept, digest: '' } })
    throw environmentError('repair-not-ready', { lab: lab.id })
  }
  if (isKept) return solved
  // In the list, the outdated snapshot is replaced by the new one.
  const snapshots = [...solved.record.snapshots, ...(kept ? [kept.snapshot] : [])]
  const listed = await withRecord(solved, { ...solved.record, snapshots, solvedForRepairs: undefined })
  const saved = await withSnapshot(listed, solvedPoint, job)
  return withRecord(saved, {
    ...saved.record,
    snapshots: saved.record.snapshots.filter(({ name }) => name !== solvedPoint),
    solvedForRepairs: { digest, snapshot: findSnapshot(saved.record, solvedPoint) }
  })
}

/** @returns whether the scripts have worked, and a check notices it */
const breakLab = async (
  open: OpenLab,
  lab: CourseLab,
  mistakes: readonly MistakeDefinition[],
  values: Values,
  job: Job
): Promise<boolean> => {
  try {
    await makeMistakes(open, lab, mistakes, values, job)
  } catch (error) {
    // The script of a second mistake may need a service that the first one has broken.
    if (error instanceof QuorateError && ['script-failed', 'script-too-slow'].includes(error.code)) return false
    throw error
  }
  return waitUntil('wrong', open, lab, values, job)
}

const prepareRepair = async (before: OpenLab, lab: CourseLab, id: string, start: Start, job: Job) => {
  const { home, record } = before
  const earlier = listChallengeRuns(await readJournal(home)).filter(
    (run) => run.lab === lab.id && run.kind === 'repair'
  )
  let open = before
  for (const mistakes of drawRepairs(lab, earlier, { seed: id, release: record.release })) {
    open = await reachSolved(open, lab, { ...start, solved: [...start.solved, lab] }, job)
    job.report({ step: 'make-mistakes' })
    if (await breakLab(open, lab, mistakes, start.values, job)) return { open, mistakes }
  }
  throw environmentError('repair-not-ready', { lab: lab.id })
}

/**
 * Saves the homework, and gives the learner the controllers of a challenge. One that still runs ends.
 * @param course the whole course
 */
export const beginChallenge = async (
  before: OpenLab,
  course: Course,
  { lab, kind }: { readonly lab: CourseLab; readonly kind: ChallengeKind },
  job: Job,
  onSolve: OnSolve
): Promise<void> => {
  const { home, record } = before
  const id = `challenge-${randomBytes(6).toString('hex')}`
  const key = keyOfValues({ id, lab: lab.id, kind })
  const values = drawValues(course.file.variables, (await readLearner(home)).seed, topologyOf(record.prefix), key)
  const start: Start = { solved: neededFor(course, lab), labs: [asChallenge(lab, kind)], values, onSolve }
  const saved = await saveHomework(before, job)
  const { open, mistakes } =
    kind === 'repair'
      ? await prepareRepair(saved, lab, id, start, job)
      : { open: await prepareControllers(saved, start, job), mistakes: [] }
  const challenge = { lab: lab.id, kind, mistakes: mistakes.map(({ name }) => name) }
  await enterSitting(await saveStartPoint(open, job), { event: 'exam-begun', exam: id, challenge })
}
