// An exam or a challenge takes the controllers away from the homework, and gives them back. Each step can be interrupted:
// until `enterSitting` has ended, and from `leaveSitting` on, the next command rolls back to the homework.

import { rename } from 'node:fs/promises'
import type { Job } from '../../common/job.ts'
import { nodeNames } from '../../common/topology.ts'
import { type CourseLab, packageSetsOf } from '../../course/course.ts'
import type { Values } from '../../course/variables.ts'
import { waitUntilUp } from '../snapshots/readiness.ts'
import { findSnapshot, isEndOfExam, untouched } from '../snapshots/snapshot-names.ts'
import { deleteSnapshots, requireAllServices, restoreSnapshot, saveSnapshot } from '../snapshots/snapshots.ts'
import { providePackages } from '../solving/packages.ts'
import { applySolution, makeDefects, type OnSolve, runText } from '../solving/solve.ts'
import { examPoint, runningAttempt } from '../store/attempts.ts'
import { runningChallenge } from '../store/challenges.ts'
import { removeFile } from '../store/files.ts'
import { appendJournal, type JournalEvent, readJournal } from '../store/journal.ts'
import type { OpenLab } from '../store/open-lab.ts'
import { type LabRecord, writeRecord } from '../store/record.ts'

const startPoint = 'exam/start'

export const withRecord = async (open: OpenLab, record: LabRecord): Promise<OpenLab> => {
  await writeRecord(open.home, record)
  return { ...open, record }
}

/** Saves the controllers in place of all snapshots with this name. */
export const withSnapshot = async (open: OpenLab, name: string, job: Job): Promise<OpenLab> => {
  const stale = open.record.snapshots.filter((snapshot) => snapshot.name === name)
  const cleared = await deleteSnapshots(open, stale, job)
  return { ...cleared, record: await saveSnapshot(cleared, name, job) }
}

/** Whether the engine has a snapshot that is in no list. A seat may have been moved, or built anew. */
export const hasSnapshotKey = async ({ controllers }: OpenLab, key: string): Promise<boolean> =>
  (await Promise.all(nodeNames.map((node) => controllers.snapshots.keys(node)))).every((keys) => keys.includes(key))

/** Controllers can only be saved while all run. A learner may have switched one off. */
export const startAll = async (open: OpenLab, job: Job): Promise<void> => {
  if ((await open.controllers.inspect()).every(({ state }) => state === 'running')) return
  job.report({ step: 'start-controllers' })
  await open.controllers.thaw(nodeNames)
  await open.controllers.start(nodeNames)
  await waitUntilUp(open, job)
}

/** The setups of the homework would be shown as differences in the sitting, with the right lines in them. */
const asideOf = ({ home }: OpenLab): string => `${home.earlier}.homework`

/** Deletes the snapshots of the sitting except the end of an exam. The rollback to the homework is due afterwards. */
export const leaveSitting = async (before: OpenLab, id: string | undefined, job: Job): Promise<OpenLab> => {
  const { home } = before
  let open = before
  if (open.record.homework !== undefined) {
    const own = open.record.snapshots.filter(({ name }) => !isEndOfExam(name))
    const { homework = [], ...record } = (await deleteSnapshots(open, own, job)).record
    open = await withRecord(open, { ...record, snapshots: [...homework, ...record.snapshots] })
    await removeFile(home.earlier)
    await rename(asideOf(open), home.earlier).catch(() => undefined)
  }
  if (id !== undefined) await appendJournal(home, { event: 'exam-ended', exam: id })
  return open
}

/** The first step into a sitting. A challenge that still runs ends here, and the homework that it has saved stays saved. */
export const saveHomework = async (before: OpenLab, job: Job): Promise<OpenLab> => {
  const challenge = runningChallenge(await readJournal(before.home))
  const open = await leaveSitting(before, challenge?.id, job)
  if (open.record.snapshots.some(({ name }) => name === examPoint)) return open
  await startAll(open, job)
  return withSnapshot(open, examPoint, job)
}

/** The image leaves out the documentation of packages. Without a lesson, it is the only manual of some services. */
const keepManuals = "echo 'path-include=/usr/share/doc/*' > /etc/dpkg/dpkg.cfg.d/quorate-manuals"

export interface Start {
  /** The labs that get their reference solution. */
  readonly solved: readonly CourseLab[]
  /** The labs that the learner works on. */
  readonly labs: readonly CourseLab[]
  readonly values: Values
  readonly onSolve: OnSolve
}

/** Brings the controllers from any state to the one in which the work begins. */
export const prepareControllers = async (
  open: OpenLab,
  { solved, labs, values, onSolve }: Start,
  job: Job
): Promise<OpenLab> => {
  const fresh = requireAllServices(await restoreSnapshot(open, findSnapshot(open.record, untouched), job))
  if (labs.some(({ challenge }) => challenge)) await runText(fresh, 'manuals', keepManuals, nodeNames, {}, job.signal)
  for (const lab of solved) await applySolution(fresh, lab, values, job, { onTask: (task) => onSolve(lab, task) })
  for (const lab of labs) {
    // A sheet may point to the manual in an optional package.
    for (const set of lab.challenge ? packageSetsOf(lab) : [lab]) await providePackages(fresh, set, job)
    await makeDefects(fresh, lab, values, job)
  }
  return fresh
}

export const saveStartPoint = (open: OpenLab, job: Job): Promise<OpenLab> => withSnapshot(open, startPoint, job)

/** The last step. For a learner who has got new controllers during an exam, the journal has its beginning already. */
export const enterSitting = async (open: OpenLab, begun: JournalEvent & { event: 'exam-begun' }): Promise<void> => {
  const { home, record } = open
  // First, because only the end of a sitting brings back the homework that is set aside below.
  if (runningAttempt(await readJournal(home)) === undefined) await appendJournal(home, begun)
  await rename(home.earlier, asideOf(open)).catch(() => undefined)
  // The starting point takes the place of the untouched controllers.
  await writeRecord(home, {
    ...record,
    snapshots: [{ ...findSnapshot(record, startPoint), name: untouched }],
    homework: record.snapshots.filter(({ name }) => name !== startPoint)
  })
}
