// This module builds the workspace of a challenge.

import { hash } from 'node:crypto'
import { environmentError, QuorateError } from '../../common/errors.ts'
import type { Job } from '../../common/job.ts'
import { listChanges } from '../../compare/review.ts'
import { listTasksBefore } from '../../course/challenge/challenge.ts'
import { drawRepairs } from '../../course/challenge/draw.ts'
import { listComplaints, type Repair } from '../../course/challenge/repairs.ts'
import { type CourseLab, listNeededLabs } from '../../course/course.ts'
import { listSolutionScripts } from '../../course/scripts.ts'
import { fillPlaceholders, type Values } from '../../course/variables.ts'
import { chooseLookCommand } from '../../failure/commands.ts'
import { findLookCommand } from '../../failure/help-steps.ts'
import { loadMessages } from '../../i18n/locale.ts'
import { readText } from '../../text/read-text.ts'
import { openChecker } from '../checking/checker.ts'
import { addProbeRun, createChallengeEvidence } from '../checking/evidence.ts'
import { describeForChanges } from '../explaining/review.ts'
import type { RecordedProbeRun } from '../inspect/facts-reader.ts'
import { findSnapshot, untouched } from '../snapshots/snapshot-names.ts'
import { deleteDroppedSnapshots, requireAllServices, restoreSnapshot, saveSnapshot } from '../snapshots/snapshots.ts'
import { plantMistakes } from '../solving/plant.ts'
import type { OnSolve } from '../solving/solve.ts'
import { hasMistake, listChallengeRuns, sealMistake } from '../store/challenges.ts'
import { type RecordedOutput, writeChallengeEvidence } from '../store/evidence.ts'
import { appendJournal } from '../store/journal.ts'
import { addToReview } from '../store/reviews.ts'
import { saveManifest, type Testbed } from '../store/testbed.ts'
import { makeWorkspaceId } from '../store/workspace-id.ts'
import type { Study } from '../study/build-study.ts'
import { hasSnapshotKey, prepareControllers, provideSupplies, type Start, waitUntilLabs } from '../workspace/prepare.ts'
import { createWorkspace, type Leaving } from '../workspace/switch.ts'
import type { ChallengePlan } from './plan.ts'
import { lookForSymptom } from './symptom.ts'

const solvedPoint = 'challenge/solved'

/** A snapshot of the solved lab is outdated when the values or the solutions have changed. */
const digestOf = async ({ solved, values }: Start): Promise<string> => {
  const scripts = (await Promise.all(solved.map((lab) => listSolutionScripts(lab)))).flat()
  return hash('sha256', JSON.stringify([values, ...(await Promise.all(scripts.map(({ file }) => readText(file))))]))
}

/** Solves the lab, or restores the last solved snapshot, which is in no list as it is not the learner's work. */
const reachSolved = async (open: Testbed, lab: CourseLab, start: Start, job: Job): Promise<Testbed> => {
  const digest = await digestOf(start)
  const { solvedForRepairs: kept } = open.manifest
  const isKept = kept?.digest === digest && (await hasSnapshotKey(open, kept.snapshot.key))
  const solved = isKept
    ? requireAllServices(await restoreSnapshot(open, kept.snapshot, job))
    : await prepareControllers(open, start, job)
  job.report({ step: 'wait-for-checks' })
  if (!(await waitUntilLabs('right', solved, [lab], start.values, job))) {
    // The next try must not begin with the same snapshot.
    if (kept) await saveManifest(solved, { ...solved.manifest, solvedForRepairs: { ...kept, digest: '' } })
    throw environmentError('repair-not-ready', { lab: lab.id })
  }
  if (isKept) return provideSupplies(solved, lab, start.values, job).then(() => solved)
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
  if (await waitUntilLabs('right', noted, [lab], start.values, job)) return noted
  throw environmentError('repair-not-ready', { lab: lab.id })
}

/** @returns whether the scripts have worked, each complaint is true, and a check notices a mistake */
const breakLab = async (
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

/**
 * Records the controllers with their mistakes. A repair earns points only if its evidence shows that it began broken.
 * @returns also the commands with which the failing checks would send a learner to look
 */
const recordStart = async (open: Testbed, study: Study, lab: CourseLab, { signal }: Job) => {
  const checker = openChecker(open, study, 'en')
  let looks: RecordedOutput['looks'] = []
  const onProbeRun = (run: RecordedProbeRun): void => {
    looks = addProbeRun(looks, run)
  }
  const report = await checker.check([lab], { settle: false, signal, onProbeRun }).finally(() => checker.close())
  const broken = report.labs[0]?.checks.filter(({ outcome }) => outcome === 'fail' || outcome === 'not-yet') ?? []
  const language = { locale: 'en', messages: await loadMessages('en') } as const
  return broken.length === 0 ? undefined : { looks, commands: broken.map((check) => findLookCommand(check, language)) }
}

const prepareRepair = async (before: Testbed, study: Study, lab: CourseLab, id: string, start: Start, job: Job) => {
  const earlier = listChallengeRuns(study.whole.journal)
    .filter((run) => run.lab === lab.id && run.kind === 'repair')
    .map((run) => ({ ...run, mistakes: lab.mistakes.flatMap(({ name }) => (hasMistake(run, name) ? name : [])) }))
  let open = before
  for (const mistakes of drawRepairs(lab, earlier, { seed: id, release: before.manifest.release })) {
    open = await reachSolved(open, lab, { ...start, solved: [...start.solved, lab] }, job)
    job.report({ step: 'make-mistakes' })
    const describe = () => describeForChanges(open, study.whole.course, lab, start.values)
    const solved = await describe()
    if (!(await breakLab(open, lab, mistakes, start.values, job))) continue
    const [recorded, broken] = await Promise.all([
      recordStart(open, { ...study, values: start.values }, lab, job),
      describe()
    ])
    if (recorded === undefined) continue
    const changes = listChanges(solved, broken)
    const ofPlaces = changes.map(({ place }) =>
      chooseLookCommand({ source: 'others', place, nodes: [], lines: [], facts: [] })
    )
    const ofSymptoms = listComplaints(mistakes).map(({ command }) => fillPlaceholders(command, start.values))
    const commands = [...new Set([...ofSymptoms, ...recorded.commands, ...ofPlaces])].filter(
      (command) => command !== undefined
    )
    await addToReview(open.home, id, { changes, commands })
    return { open, looks: recorded.looks, mistakes: mistakes.map(({ name }) => sealMistake(id, name)) }
  }
  throw environmentError('repair-not-ready', { lab: lab.id })
}

/** Gives the learner the controllers of a new run of a challenge. */
export const createChallenge = (
  before: Testbed,
  study: Study,
  { id, challenge, lab, shownLab, values }: ChallengePlan,
  leaving: Leaving,
  job: Job,
  onSolve: OnSolve
): Promise<void> => {
  const { home } = before
  const { kind, task } = challenge
  const earlierTasks = task === undefined ? [] : [{ ...lab, tasks: listTasksBefore(lab, task) }]
  const start: Start = {
    solved: [...listNeededLabs(study.whole.course, lab), ...earlierTasks],
    labs: [shownLab],
    values,
    onSolve
  }
  let mistakes: string[] = []
  const prepare = async (empty: Testbed): Promise<Testbed> => {
    if (kind === 'build') return prepareControllers(empty, start, job)
    const repair = await prepareRepair(empty, study, lab, id, start, job)
    mistakes = repair.mistakes
    await writeChallengeEvidence(home, {
      ...createChallengeEvidence(id, lab, { ...study, values }),
      start: repair.looks
    })
    return repair.open
  }
  const enter = (): Promise<void> => appendJournal(home, { event: 'challenge-begun', ...challenge, mistakes })
  const workspace = { id: makeWorkspaceId('challenge', id), start: { name: untouched }, leaving, prepare, enter }
  return createWorkspace(before, workspace, job)
}
