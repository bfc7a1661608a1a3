import { isInDesk } from '../../base/desk.ts'
import { callError, type QuorateError } from '../../base/errors.ts'
import { findNearest } from '../../base/text/nearest.ts'
import { version } from '../../base/version.ts'
import { type Course, type CourseLab, isOfQuestions, isStandalone } from '../../course/course.ts'
import { loadCourse } from '../../course/load/loader.ts'
import { hasProductionPage } from '../../course/production.ts'
import type { TaskDefinition } from '../../course/schema/lab.ts'
import { listLinesOfWorkspace } from '../journal/attempts.ts'
import { appendJournal, readAllLines } from '../journal/journal.ts'
import { buildTimeline } from '../snapshots/timeline.ts'
import { readBriefing } from '../store/classroom.ts'
import type { Home } from '../store/home.ts'
import { readLearner } from '../store/learner.ts'
import { readManifest } from '../store/manifest.ts'
import { courseWorkspace, makeWorkspaceId } from '../store/workspace-id.ts'
import { buildStudy, type Study, type StudySources } from './build-study.ts'
import { findLastLab, findWorkspaceOfLab } from './workspace.ts'

export type { Study }

/** Reads a course and the learner's files, without contacting a controller. */
export const readStudySources = async (home: Home, courseFolder: string): Promise<StudySources> => {
  const [course, { seed }, manifest, lines, briefing] = await Promise.all([
    loadCourse(courseFolder, { folder: home.cache, version }),
    readLearner(home),
    readManifest(home),
    readAllLines(home),
    isInDesk() ? readBriefing(home) : undefined
  ])
  // A desk has no time zone of its own, and all its times should agree with the deadlines.
  if (isInDesk() && course.file.grading?.timeZone) process.env['TZ'] = course.file.grading.timeZone
  return { course, seed, manifest, lines, briefing }
}

/** @param workspace defaults to the workspace that the learner is in */
export const openStudy = async (home: Home, courseFolder: string, workspace?: string): Promise<Study> =>
  buildStudy(await readStudySources(home, courseFolder), workspace)

/** Reads the timeline of the open workspace, without loading the course. */
export const readOpenTimeline = async (home: Home) => {
  const [manifest, all] = await Promise.all([readManifest(home), readAllLines(home)])
  const lines = listLinesOfWorkspace(manifest?.workspace ?? courseWorkspace, all)
  return { manifest, lines, timeline: buildTimeline(manifest ?? { snapshots: [] }, lines) }
}

export const findClosureError = (
  { closed, course, attempts }: Pick<Study, 'closed' | 'course' | 'attempts'>,
  lab: string
): QuorateError | undefined => {
  const closure = closed.get(lab)
  if (closure === undefined) return undefined
  return closure.why === 'not-yet'
    ? callError('lab-not-open', { lab, until: closure.until, timeZone: course.file.grading?.timeZone })
    : callError('lab-in-exam', { lab, exam: closure.exam, isTaken: attempts.has(closure.exam) })
}

/** Returns an error if the rules of the open workspace do not let the learner leave. */
export const findRefusalToLeave = ({ workspace: { rules, name, labs, exam } }: Study): QuorateError | undefined =>
  rules.mayLeave
    ? undefined
    : callError('exam-running', { exam: name, labs: [...labs, ...(exam?.drills ?? [])].join(', ') })

export const requireFreedomToLeave = (study: Study): void => {
  const refusal = findRefusalToLeave(study)
  if (refusal !== undefined) throw refusal
}

/** Finds a lab that the learner may open now. @throws call errors if the lab is unknown or closed, or in an exam */
export const requireOpenableLab = (study: Study, id: string): CourseLab => {
  const isHere = study.workspace.labs.includes(id)
  if (!isHere) requireFreedomToLeave(study)
  const error = findClosureError(study, id)
  if (error !== undefined) throw error
  return requireCourseLab(isHere ? study.course : study.whole.course, id)
}

/** Makes the error for a command that needs the workspace of a lab while another workspace is open. */
const makeOtherWorkspaceError = ({ workspace }: Study, lab: string): QuorateError =>
  callError('other-workspace', { lab, open: workspace.name })

/** Finds a lab to read or to answer. Every workspace of homework allows that for all labs. @throws call errors */
export const requireLabToWorkOn = (study: Study, id: string): CourseLab => {
  const lab = requireOpenableLab(study, id)
  if (!study.course.labs.includes(lab)) throw makeOtherWorkspaceError(study, id)
  return lab
}

/** Tells whether the lab needs no switch of workspaces. Questions need no switch, nor does a home without a testbed. */
export const isLabAtHand = (study: Study, lab: CourseLab): boolean =>
  study.workspace.labs.includes(lab.id) ||
  (study.course.labs.includes(lab) && (isOfQuestions(lab) || study.engine === undefined))

/** Finds a lab to check or to roll back. @throws call errors if the lab is closed or in another workspace */
export const requireLabAtHand = (study: Study, id: string): CourseLab => {
  const lab = requireOpenableLab(study, id)
  if (!isLabAtHand(study, lab)) throw makeOtherWorkspaceError(study, id)
  return lab
}

/** @throws call error `drills-elsewhere` if the open workspace has no drills */
export const requireDrills = ({ workspace, workspaces: [course] }: Study): void => {
  if (!workspace.rules.hasDrills)
    throw callError('drills-elsewhere', { lab: (course && findLastLab(course)) ?? '', open: workspace.name })
}

export const offersProductionPage = ({ whole, workspace }: Study): boolean =>
  workspace.rules.help === 'free' && hasProductionPage(whole.course)

/** Makes a lab the current lab. */
export const noteLabOpened = async (home: Home, study: Study, lab: CourseLab): Promise<void> => {
  if (study.progress.get(lab.id)?.opened === true && study.current.id === lab.id) return
  await appendJournal(home, { event: 'opened', lab: lab.id, workspace: study.workspace.id })
}

/** @throws call error `task-unknown`, which suggests the most similar id */
export const requireTask = (lab: CourseLab, id: string): TaskDefinition => {
  const found = lab.tasks.find((task) => task.id === id)
  if (found !== undefined) return found
  const known = lab.tasks.map((task) => task.id)
  throw callError('task-unknown', {
    lab: lab.id,
    id: id.slice(0, 80),
    nearest: findNearest(id, known),
    known: known.join(', ')
  })
}

/** @throws call error `lab-unknown`, which suggests the most similar of the labs' ids and `otherWords` */
export const requireCourseLab = (course: Course, id: string, otherWords: readonly string[] = []): CourseLab => {
  const found = course.labs.find((lab) => lab.id === id)
  if (found !== undefined) return found
  const known = [...course.labs.map((lab) => lab.id), ...otherWords]
  throw callError('lab-unknown', { id: id.slice(0, 80), nearest: findNearest(id, known) })
}

/** Returns an error if the controllers may not get the reference solutions of these labs now. */
export const findRefusalToSolve = (study: Study, labs: readonly CourseLab[]): QuorateError | undefined =>
  labs.map(({ id }) => findClosureError(study, id)).find((error) => error !== undefined)

/** @throws call errors if the rules of the workspace allow no reference solution */
export const requireSolution = (study: Study, lab: string): void => {
  const { help } = study.workspace.rules
  if (help !== 'free')
    throw help === 'none' ? callError('exam-no-help', { lab }) : callError('challenge-no-solution', {})
}

/** Old homes may have a standalone lab in the course's workspace. Its start would then replace the course's cluster. */
export const wouldReplaceCourse = ({ workspace, whole }: Study, lab: CourseLab): boolean =>
  workspace.kind === 'course' && isStandalone(whole.course, lab)

/**
 * Finds the workspace to open for the homework of a lab. The result is undefined if no switch is needed.
 * @param goesToStart is true if the lab is to begin again
 */
export const findSwitchForLab = (
  study: Study,
  lab: CourseLab,
  goesToStart = false
): { readonly id: string; readonly isNew: boolean } | undefined => {
  // An exam already holds its own labs. Without a testbed, there is nothing to switch.
  if (!study.workspace.rules.mayLeave || study.engine === undefined) return undefined
  const found = findWorkspaceOfLab(study.workspaces, lab.id)
  if (found?.id === study.workspace.id)
    return goesToStart && wouldReplaceCourse(study, lab)
      ? { id: makeWorkspaceId('lab', lab.id), isNew: true }
      : undefined
  return { id: found?.id ?? makeWorkspaceId('lab', lab.id), isNew: found === undefined }
}
