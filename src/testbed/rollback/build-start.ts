// This module is the second half of `goto` and `reset`. It applies the reference solutions, and checks their result.

import { environmentError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { type CourseLab, isStandalone, listFactChecks, listNeededLabs } from '../../course/course.ts'
import { appendJournal } from '../../progress/journal/journal.ts'
import type { JournalEvent } from '../../progress/journal/journal-line.ts'
import { findDoneTasks, findEarnedTasks } from '../../progress/score/earned.ts'
import { listOwedExperiments } from '../../progress/score/progress.ts'
import { writeManifest } from '../../progress/store/manifest.ts'
import type { Testbed } from '../../progress/store/testbed.ts'
import type { Study } from '../../progress/study/study.ts'
import { lacksStart, saveStart } from '../checking/lab-start.ts'
import { hasTimedOut, judgeLabsWithRetry, type Scan, scanWork } from '../checking/scan.ts'
import { withReaders } from '../snapshots/readiness.ts'
import { downloadAhead, providePackages } from '../solving/packages.ts'
import { makeDefects } from '../solving/plant.ts'
import { solveSideBySide, type Turns } from '../solving/side-by-side.ts'
import { type OnSolve, solveForLearner } from '../solving/solve.ts'
import type { ChangePlan } from './plan.ts'
import { waitUntilGreen } from './until-green.ts'
import { listMissingTasks, type Solving } from './way-to-start.ts'

/** Lists the tasks of a lab that are done now. A time-out counts as done, so that no work is overwritten. */
const readDoneTasks = (open: Testbed, study: Study, lab: CourseLab): Promise<readonly string[]> =>
  withReaders(open, async ({ facts }) => {
    const judgements = (await judgeLabsWithRetry(facts, study, [lab]))?.get(lab) ?? []
    const late = judgements.filter(hasTimedOut).map(({ check }) => check.id)
    return findDoneTasks(
      lab,
      judgements.flatMap(({ check, outcome, blockedBy }) =>
        outcome === 'pass' || late.includes(blockedBy ?? check.id) ? check.id : []
      )
    )
  })

/** Solves some tasks of a lab, and repairs the other tasks if that harms them. @returns the tasks whose scripts ran */
export const solveTasks = (
  open: Testbed,
  study: Study,
  { lab, tasks, earned }: Solving,
  job: Job,
  onSolve: OnSolve,
  options: {
    readonly only?: readonly string[] | undefined
    readonly turns?: Turns | undefined
    readonly isForStart?: boolean
  } = {}
): Promise<readonly string[]> =>
  solveForLearner(open, lab, study.values, job, {
    ...options,
    own: {
      tasks: lab.tasks.flatMap(({ id }) => (tasks.includes(id) ? [] : id)),
      earned,
      isIntact: async (task) => (await readDoneTasks(open, study, lab)).includes(task)
    },
    onTask: (task) => onSolve(lab, task)
  })

/**
 * Compares a restored snapshot with what the plan has expected. The real contents are stored, so that the next plan is
 * right. @throws environment error `start-not-reached`
 */
const verifyBase = async (open: Testbed, plan: ChangePlan, lab: CourseLab, { holds }: Scan): Promise<void> => {
  const { base, required, solving, study } = plan
  if (base === undefined || base.role === 'untouched' || holds === undefined || isStandalone(study.course, lab)) return
  const isPlanned = (other: CourseLab) => (task: string) =>
    holds.labs[other.id]?.solved.includes(task) ||
    solving.some((step) => step.lab.id === other.id && step.tasks.includes(task))
  const lacking = required.filter((other) => !listMissingTasks(other, holds.labs[other.id]).every(isPlanned(other)))
  const labs = [...lacking, ...(holds.labs[lab.id] && !base.isChecked ? [lab] : [])].map(({ id }) => id)
  if (labs.length === 0) return
  const snapshots = open.manifest.snapshots.map((snapshot) =>
    snapshot.name === base.name ? { ...snapshot, holds: { ...holds, from: base.holds?.from } } : snapshot
  )
  await writeManifest(open.home, { ...open.manifest, snapshots })
  throw environmentError('start-not-reached', { name: base.name, labs })
}

/** Solves the missing tasks of the required labs. If a solution harms a later lab, that lab is repaired for free. */
const solveRequired = async (
  open: Testbed,
  plan: ChangePlan,
  { study }: Scan,
  job: Job,
  onSolve: OnSolve
): Promise<void> => {
  // Only a lab with work in it can be harmed, and the harm can be judged only while no other solution runs.
  const begunCount = plan.required.findLastIndex(({ id }) => study.timeline.present.labs[id] !== undefined) + 1
  let hasSolved = false
  const solve = async (lab: CourseLab, turns?: Turns): Promise<void> => {
    const work = study.timeline.present.labs[lab.id]
    const missing = listMissingTasks(lab, work)
    const lostTasks = async (): Promise<readonly string[]> => {
      const done = await readDoneTasks(open, study, lab)
      const ofFacts = listFactChecks(lab).flatMap(({ id }) => (work?.passing.includes(id) ? id : []))
      return findDoneTasks(lab, ofFacts).filter((task) => !done.includes(task))
    }
    // After the solution of another lab, a cluster may only need a moment.
    const isHarmed =
      hasSolved &&
      work !== undefined &&
      (missing.length > 0 || (await waitUntilGreen(open, study, [lab], job)).length > 0)
    const tasks: readonly string[] = [...missing, ...(isHarmed ? await lostTasks() : [])]
    if (tasks.length === 0) return
    const earned = [...findEarnedTasks(study.journal, lab), ...tasks.filter((task) => !missing.includes(task))]
    await solveTasks(open, study, { lab, tasks, earned }, job, onSolve, { turns, isForStart: begunCount === 0 })
    hasSolved = true
  }
  for (const lab of plan.required.slice(0, begunCount)) await solve(lab)
  await solveSideBySide(plan.required.slice(begunCount), solve)
}

/** Tells whether the plan restores the saved start of the lab, and has nothing to solve. */
export const isStartReady = ({ base, solving }: ChangePlan, lab: CourseLab): boolean =>
  base?.role === 'start' && base.lab === lab.id && solving.length === 0

/** Takes the last steps after a saved start has been restored. */
export const enterSavedStart = async (open: Testbed, plan: ChangePlan, lab: CourseLab, job: Job): Promise<void> => {
  // A start that was saved before a shell was opened can lack the packages.
  await providePackages(open, lab, job)
  await appendJournal(open.home, { event: 'went-to', lab: lab.id })
  if (!plan.base?.isChecked) await scanWork(open, plan.study.course.folder)
}

/**
 * Takes the controllers from the base of a plan to the start of a lab, and saves that start.
 * @throws environment errors `start-not-reached` and `needs-not-passed`
 */
export const buildStart = async (
  open: Testbed,
  plan: ChangePlan,
  lab: CourseLab,
  job: Job,
  onSolve: OnSolve
): Promise<void> => {
  const { study, required } = plan
  const { course, values, progress } = study
  const atBase = await scanWork(open, course.folder, { also: isStandalone(course, lab) ? undefined : lab.id })
  await verifyBase(open, plan, lab, atBase)
  await using _download = downloadAhead(open, plan.solving.length === 0 ? [] : [...required, lab])
  await solveRequired(open, plan, atBase, job, onSolve)
  const needed = required.filter(({ id }) => listNeededLabs(course, lab).some((other) => other.id === id))
  const red = await waitUntilGreen(open, study, needed, job)
  if (red.length > 0) throw environmentError('needs-not-passed', { lab: lab.id, labs: red.map(({ id }) => id) })
  const isPassedNow = (other: CourseLab): boolean =>
    progress.get(other.id)?.state !== 'passed' &&
    (plan.solving.some((step) => step.lab.id === other.id) ||
      listOwedExperiments(other, progress.get(other.id)).length === 0)
  const passed = isStandalone(course, lab) ? [] : needed.filter(isPassedNow)
  await providePackages(open, lab, job)
  await makeDefects(open, lab, values, job)
  await appendJournal(
    open.home,
    ...passed.map(({ id }): JournalEvent => ({ event: 'passed', lab: id })),
    { event: 'went-to', lab: lab.id },
    { event: 'opened', lab: lab.id }
  )
  if (isStartReady(plan, lab)) return
  const atStart = await scanWork(open, course.folder)
  if (lacksStart(atStart.study, lab)) await saveStart(open, atStart, lab, job)
}
