// All of a learner's commands replace the state of the controllers in these steps: scan, plan, ask, save, replace.

import { waitForAll } from '../../base/all-of.ts'
import { callError, environmentError, QuorateError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import type { NodeName } from '../../base/topology.ts'
import { type CourseLab, isStandalone } from '../../course/course.ts'
import type { JournalLine } from '../../progress/journal/journal-line.ts'
import { isGreen } from '../../progress/score/work.ts'
import { findSnapshot } from '../../progress/snapshots/snapshot-names.ts'
import type { Milestone } from '../../progress/snapshots/timeline.ts'
import type { Contents } from '../../progress/store/contents.ts'
import { readLiveDrill, refuseDuringDrill } from '../../progress/store/drill.ts'
import { forgetPassedSetups } from '../../progress/store/passed-setups.ts'
import { readPending } from '../../progress/store/pending.ts'
import { announceSettling } from '../../progress/store/settling.ts'
import { reloadManifest, type Testbed } from '../../progress/store/testbed.ts'
import {
  noteLabOpened,
  openStudy,
  readOpenTimeline,
  requireLabAtHand,
  requireLabToWorkOn,
  type Study,
  wouldReplaceCourse
} from '../../progress/study/study.ts'
import { hasUnsavedWork, isBeforeWork, saveStart } from '../checking/lab-start.ts'
import { scanWork } from '../checking/scan.ts'
import { type TestbedContext, withTestbed } from '../machines/session.ts'
import { checkRebuild, finishRebuild, saveAndRebuild } from '../snapshots/rebuild.ts'
import { requireAllServices, restoreSnapshot } from '../snapshots/snapshots.ts'
import { saveUndoPoint } from '../snapshots/undo-points.ts'
import { lacksDefects } from '../solving/plant.ts'
import type { OnSolve } from '../solving/solve.ts'
import { buildStart, enterSavedStart, isStartReady } from './build-start.ts'
import {
  type ChangePlan,
  type ChangeRequest,
  changesNothing,
  formatChangeCommand,
  goesToStart,
  planChange
} from './plan.ts'
import { pruneUndoPoints } from './prune.ts'
import { type SolveResult, solveLab } from './solve-lab.ts'
import { waitUntilGreen } from './until-green.ts'

/** Checks what the controllers hold, and plans the change. The caller then asks the learner. */
export const previewChange = async (context: TestbedContext, request: ChangeRequest, job: Job): Promise<ChangePlan> => {
  const { home, courseFolder } = context
  // A restore is one of the ways to end the fault of a drill, and the drill's score says so.
  if (request.kind !== 'restore') await refuseDuringDrill(home)
  const scan = await withTestbed(context, restores(request) ? 'before-replacing' : 'exclusively', job, async (open) => {
    if (request.kind === 'rebuild') await checkRebuild(open, request.node)
    const study = await openStudy(home, courseFolder)
    // The services of an interrupted restore may still be starting.
    if ((await readPending(home))?.action === 'restore') return { study, holds: undefined }
    const lab = 'lab' in request ? requireLabAtHand(study, request.lab) : undefined
    if (lab && goesToStart(request) && wouldReplaceCourse(study, lab)) throw callError('other-cluster', { lab: lab.id })
    // The scripts of the solution expect the defects that the lab starts with.
    if (request.kind === 'solve' && !request.fromStart && lab && (await lacksDefects(open, lab, job.signal)))
      throw callError('other-cluster', { lab: request.lab })
    return scanWork(open, courseFolder, {
      also: lab?.id,
      isPatient: request.kind === 'solve' || (request.kind === 'start' && request.how !== 'reset')
    })
  })
  return planChange(scan, request, (await readLiveDrill(home)) !== undefined)
}

const restores = (request: ChangeRequest): boolean =>
  goesToStart(request) || request.kind === 'restore' || request.kind === 'undo'

/** Tells whether the learner may work as soon as the controllers answer, because only waiting is left. */
const endsWithRestore = (plan: ChangePlan): boolean => {
  const { request, base, study } = plan
  if (request.kind !== 'start') return request.kind === 'restore' || request.kind === 'undo'
  const lab = requireLabToWorkOn(study, request.lab)
  // A start of the course is checked after its restore if its contents are unknown, or if its checks have to unlock
  // the lab. New work would falsify that check.
  const isKnown = base?.isChecked === true && study.progress.get(lab.id)?.state !== 'locked'
  return isStartReady(plan, lab) && (isKnown || isStandalone(study.course, lab))
}

export interface ChangeHooks {
  readonly onSolve: OnSolve
  /** This hook is called if the present state cannot be saved. It throws to leave the controllers as they are. */
  readonly onUnsaved: (reason: QuorateError) => Promise<void>
}

export interface ChangeResult {
  /** This snapshot has the state from before the change. */
  readonly saved: string | undefined
  /** Only `solve` has this result. */
  readonly solution?: SolveResult | undefined
  /** These labs should pass as before, but fail. */
  readonly broken: readonly string[]
}

const isRefusedSave = (error: unknown): error is QuorateError =>
  error instanceof QuorateError &&
  ['engine-full', 'engine-refused', 'vagrant-failed', 'controller-state-unknown'].includes(error.code)

const rebuild = async (
  open: Testbed,
  plan: ChangePlan,
  node: NodeName,
  job: Job,
  hooks: ChangeHooks
): Promise<string | undefined> => {
  try {
    return await saveAndRebuild(open, node, job, plan.holds)
  } catch (error) {
    if (!isRefusedSave(error) || (await readPending(open.home)) !== undefined) throw error
    await hooks.onUnsaved(error)
    await finishRebuild(await reloadManifest(open), { node }, job)
    return undefined
  }
}

const greenLabs = ({ course, closed }: Study, contents: Contents | undefined): readonly CourseLab[] =>
  course.labs.filter((lab) => !closed.has(lab.id) && isGreen(lab, contents?.labs[lab.id]))

/** A standalone lab turns the cluster into another cluster, in which the labs below it need not pass. */
const labsToStayGreen = ({ study, request, base, holds }: ChangePlan): readonly CourseLab[] => {
  const green = greenLabs(study, base ? base.holds : holds)
  if (request.kind !== 'solve') return green
  return isStandalone(study.course, requireLabToWorkOn(study, request.lab))
    ? []
    : green.filter(({ id }) => id !== request.lab)
}

/** Deletes the undo points that are not kept. */
type Prune = (open: Testbed) => Promise<Testbed>

const restore = async (
  open: Testbed,
  { study, isInDrill }: ChangePlan,
  base: Milestone,
  job: Job,
  prune: Prune
): Promise<Testbed> => {
  await forgetPassedSetups(open.home, open.manifest.workspace)
  const restored = requireAllServices(await restoreSnapshot(open, findSnapshot(open.manifest, base.name), job))
  // The pruning must not start earlier, because the oldest undo point may be the snapshot to restore.
  const pruning = prune(restored)
  await waitForAll([pruning, waitUntilGreen(restored, study, isInDrill ? [] : greenLabs(study, base.holds), job)])
  return pruning
}

const replaceState = async (
  before: Testbed,
  plan: ChangePlan,
  job: Job,
  { onSolve }: ChangeHooks,
  prune: Prune
): Promise<SolveResult | undefined> => {
  const { request, base, study, solving } = plan
  const open = await (base === undefined ? prune(before) : restore(before, plan, base, job, prune))
  const last = solving.at(-1)
  if (request.kind === 'start') {
    const lab = requireLabToWorkOn(study, request.lab)
    // The learner may already work on a saved start, so that start is neither verified nor repaired.
    await (endsWithRestore(plan) ? enterSavedStart(open, plan, lab, job) : buildStart(open, plan, lab, job, onSolve))
  } else if (request.kind === 'solve' && last !== undefined) {
    if (request.fromStart) await buildStart(open, { ...plan, solving: solving.slice(0, -1) }, last.lab, job, onSolve)
    else await noteLabOpened(open.home, study, last.lab)
    return solveLab(await reloadManifest(open), study, last, job, {
      task: request.task,
      others: labsToStayGreen(plan),
      onSolve
    })
  } else if (!base?.isChecked) await scanWork(open, study.course.folder)
  return undefined
}

/** Saves the present state for `undo`. `solve` may also be the first work on its lab, whose start is saved then. */
const savePresent = async (open: Testbed, plan: ChangePlan, job: Job): Promise<Testbed> => {
  const {
    request,
    holds,
    health,
    study,
    solving: [solving]
  } = plan
  const isFirstWork =
    request.kind === 'solve' &&
    !request.fromStart &&
    solving &&
    holds &&
    isBeforeWork(study, solving.lab) &&
    hasUnsavedWork(study)
  const started = isFirstWork ? await saveStart(open, plan, solving.lab, job) : open
  const staysFrozen = plan.base !== undefined && open.controllers.snapshots.restoresFrozen === true
  return saveUndoPoint(started, { before: formatChangeCommand(request), holds, health, staysFrozen }, job)
}

/** Carries out a plan that the learner has agreed to. */
export const performChange = (
  context: TestbedContext,
  plan: ChangePlan,
  job: Job,
  hooks: ChangeHooks
): Promise<ChangeResult> =>
  withTestbed(context, restores(plan.request) ? 'to-replace' : 'exclusively', job, async (open) => {
    const { request, base, study, isInDrill } = plan
    if (!isInDrill) await refuseDuringDrill(open.home)
    await requireSameState(open, study)
    if (request.kind === 'rebuild') {
      const saved = await rebuild(open, plan, request.node, job, hooks)
      await scanWork(await reloadManifest(open), study.course.folder)
      return { saved, broken: [] }
    }
    // The host services start first, because their failure must not leave the controllers frozen for the undo point.
    if (base !== undefined) await open.startHostServices?.()
    let saved: string | undefined
    try {
      if (!isInDrill && !changesNothing(plan))
        saved = (await savePresent(open, plan, job)).manifest.snapshots.at(-1)?.name
    } catch (error) {
      if (!isRefusedSave(error)) throw error
      await hooks.onUnsaved(error)
    }
    const used = request.kind === 'undo' && saved !== undefined ? base?.name : undefined
    const prune: Prune = (testbed) =>
      pruneUndoPoints(testbed, study.course.folder, { ...job, report: () => undefined }, used)
    // While the services come up, the learner can open another lab, which then has to stay the current lab.
    if (request.kind === 'start' && endsWithRestore(plan))
      await noteLabOpened(open.home, study, requireLabToWorkOn(study, request.lab))
    const replacing = endsWithRestore(plan) ? await announceSettling(open.home, job) : job
    const solution = await replaceState(await reloadManifest(open), plan, replacing, hooks, prune)
    const { present } = (await openStudy(open.home, study.course.folder)).timeline
    const broken = labsToStayGreen(plan).filter((lab) => !isGreen(lab, present.labs[lab.id]))
    return { saved, solution, broken: broken.map(({ id }) => id) }
  })

/** Another terminal may have changed the controllers during the question. @throws environment error `state-changed` */
const requireSameState = async ({ home }: Testbed, { workspace }: Study): Promise<void> => {
  const lastChange = (lines: readonly JournalLine[]): string | undefined =>
    lines.findLast(({ event }) => ['snapshot-restored', 'solved', 'lab-created', 'exam-begun'].includes(event))?.at
  const now = await readOpenTimeline(home)
  if (now.manifest?.workspace !== workspace.id || lastChange(now.lines) !== lastChange(workspace.lines))
    throw environmentError('state-changed', {})
}
