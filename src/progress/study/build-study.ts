// This module computes a learner's study from the course, the manifest and the journal, for the desk and the room.

import { callError } from '../../base/errors.ts'
import { buildTopology, defaultPrefix } from '../../base/topology.ts'
import { addComplaints, narrowCourseToChallenge } from '../../course/challenge/challenge.ts'
import type { Course, CourseLab } from '../../course/course.ts'
import { listExams, narrowCourseToExam } from '../../course/grading/exam.ts'
import type { Exam } from '../../course/schema/course.ts'
import { drawValues, type Values } from '../../course/variables.ts'
import type { EngineKind } from '../../engines/engines.ts'
import { findAttempts, findRunningAttempt, listHomeworkLines } from '../journal/attempts.ts'
import { type ChallengeRun, hasMistake } from '../journal/challenges.ts'
import type { JournalLine } from '../journal/journal-line.ts'
import { findPresentProgress } from '../score/credit.ts'
import { computeProgress, type LabProgress } from '../score/progress.ts'
import { isRightAnswer } from '../score/recorded-answer.ts'
import { buildTimeline, type Timeline } from '../snapshots/timeline.ts'
import type { Briefing } from '../store/classroom.ts'
import { listWorkspaces, type TestbedManifest, type WorkspaceLists } from '../store/manifest.ts'
import { courseWorkspace, makeWorkspaceId } from '../store/workspace-id.ts'
import { type Calendar, type Closure, findClosedParts, withTaughtLabsOpen } from './schedule.ts'
import { describeWorkspace, findLastLab, findWorkspaceOfLab, type Workspace } from './workspace.ts'

/** This view covers the whole course, whichever workspace is open. */
export interface WholeCourse extends CourseWork {
  /** This map has the work in each exam, by the id of the exam. */
  readonly exams: ReadonlyMap<string, CourseWork>
}

/** This work is the homework, or the work in one exam or challenge. */
export interface CourseWork {
  readonly course: Course
  /** The key is the id of a lab. Each lab has the points of its own workspace. */
  readonly progress: ReadonlyMap<string, LabProgress>
  /** These lines count for this work. */
  readonly journal: readonly JournalLine[]
  /** These parts are not available as homework now. The key is the id of the part. */
  readonly closed: ReadonlyMap<string, Closure>
  readonly briefing: Briefing | undefined
}

/** A study is a course with the values and the progress of one learner, as seen from one workspace. */
export interface Study extends Calendar, CourseWork {
  readonly workspace: Workspace
  /** In an exam or a challenge, the course, values, progress and journal cover only the labs of that workspace. */
  readonly course: Course
  readonly whole: WholeCourse
  /** The list has all workspaces of the testbed, and begins with the workspace of the course. */
  readonly workspaces: readonly Workspace[]
  /** A command has left the learner's workspace, and builds or visits this workspace. */
  readonly switchingTo?: Workspace | undefined
  readonly exam: Exam | undefined
  readonly challenge?: ChallengeRun | undefined
  readonly values: Values
  /** The seed determines what differs between learners: the values, and the order of choices. */
  readonly seed: string
  /** The prefix is the first two numbers of the controllers' addresses. */
  readonly prefix: string
  readonly timeline: Timeline
  /** The engine is undefined if the learner has no testbed. */
  readonly engine?: EngineKind | undefined
  /** The controllers have this release of Debian. */
  readonly release?: number | undefined
  /**
   * The current lab is the lab of this workspace that was opened last, or else its first lab. An exam that has only
   * drills uses the first lab of the whole course.
   */
  readonly current: CourseLab
}

export interface StudySources {
  readonly course: Course
  readonly seed: string
  readonly manifest:
    | (WorkspaceLists & Partial<Pick<TestbedManifest, 'id' | 'prefix' | 'engine' | 'release' | 'returnTo'>>)
    | undefined
  /** These journal lines cover all workspaces. */
  readonly lines: readonly JournalLine[]
  readonly briefing: Briefing | undefined
}

const noWorkspaces: WorkspaceLists = { workspace: courseWorkspace, snapshots: [], parked: [] }

/** Judges the answers of an exam, because the journal stores them without a verdict. */
const withVerdicts = (journal: readonly JournalLine[], { labs }: Course, values: Values): readonly JournalLine[] =>
  journal.map((line) => {
    if (line.event !== 'answered') return line
    const question = labs.find(({ id }) => id === line.lab)?.quiz.find(({ id }) => id === line.question)
    return question ? { ...line, right: isRightAnswer(question, line, values) } : line
  })

const withProgress = (part: Omit<CourseWork, 'progress'>, timelineOf: (lab: string) => Timeline) => {
  const progress = new Map(computeProgress(part.course.labs, part.journal))
  for (const lab of part.course.labs) {
    const at = progress.get(lab.id)
    if (at === undefined) continue
    const state = part.closed.has(lab.id) && at.state === 'open' ? 'locked' : at.state
    progress.set(lab.id, { ...at, ...findPresentProgress({ ...part, timeline: timelineOf(lab.id) }, lab, at), state })
  }
  return { ...part, progress }
}

/** Narrows the course, the journal and the progress to an exam or a challenge. Homework sees the whole course. */
const narrowTo = ({ exam, challenge, lines: journal, timeline }: Workspace, whole: CourseWork): CourseWork => {
  const narrowed = exam
    ? narrowCourseToExam(whole.course, exam)
    : challenge && narrowCourseToChallenge(whole.course, challenge)
  if (narrowed === undefined) return whole
  const { mistakes = [] } = journal.findLast((line) => line.event === 'mistakes-planted') ?? {}
  const course = addComplaints(narrowed, (lab, name) => hasMistake(challenge ?? { id: lab, mistakes }, name))
  const own = withProgress({ ...whole, course, journal, closed: exam ? new Map() : whole.closed }, () => timeline)
  const recorded = challenge?.scores.at(-1)?.passing ?? []
  for (const [id, at] of own.progress) {
    // An exam does not tell which answers are right, so each answered question counts as done.
    if (exam) own.progress.set(id, { ...at, understood: Object.keys(at.answers) })
    // An experiment still has to be run until the evidence of the challenge shows that it passed.
    else if (challenge?.passedAt === undefined) {
      const passedAt = Object.fromEntries(Object.entries(at.passedAt).filter(([check]) => recorded.includes(check)))
      own.progress.set(id, { ...at, passedAt })
    }
  }
  return own
}

/**
 * @param id names the workspace. The default is the workspace that the learner is in.
 * @throws call errors if the course lacks the exam or the challenge of that workspace
 */
export const buildStudy = ({ course, seed, manifest, lines, briefing }: StudySources, id?: string): Study => {
  const sources = { course, manifest: manifest ?? noWorkspaces, lines }
  const workspaces = [courseWorkspace, ...listWorkspaces(sources.manifest).map((stored) => stored.id)]
    .filter((other, index, all) => all.indexOf(other) === index)
    .map((other) => describeWorkspace(sources, other))
  // An exam goes on even if its controllers are lost.
  const attempt = findRunningAttempt(lines)
  const ownId =
    id ?? (attempt ? makeWorkspaceId('exam', attempt.exam) : (manifest?.returnTo ?? sources.manifest.workspace))
  const workspace = workspaces.find((other) => other.id === ownId) ?? describeWorkspace(sources, ownId)
  const prefix = manifest?.prefix ?? defaultPrefix
  const valuesFor = (key: string | undefined): Values =>
    drawValues(course.file.variables, seed, buildTopology(prefix), key)
  const homework = withProgress(
    {
      course,
      journal: listHomeworkLines(lines),
      closed: findClosedParts(briefing?.isRebuilding ? withTaughtLabsOpen(course) : course, Date.now()),
      briefing
    },
    (lab) => findWorkspaceOfLab(workspaces, lab)?.timeline ?? buildTimeline({ snapshots: [] }, [])
  )
  const exams = listExams(course).map((exam) => {
    const taken = describeWorkspace(sources, makeWorkspaceId('exam', exam.id))
    const isSecret = Date.now() < Date.parse(exam.closes) || attempt?.exam === exam.id
    const judged = isSecret ? taken.lines : withVerdicts(taken.lines, course, valuesFor(exam.id))
    // The last results stand for an exam, also if its controllers are saved, gone, or on another computer.
    const results = judged.flatMap(({ isImported: _, ...line }) => (line.event === 'checked' ? line : []))
    const timeline = buildTimeline({ snapshots: [] }, results)
    return [exam.id, narrowTo({ ...taken, lines: judged, timeline }, homework)] as const
  })
  const whole = { ...homework, exams: new Map(exams) }
  const own = narrowTo(workspace, homework)
  if (workspace.kind === 'exam' && !workspace.exam)
    throw callError('exam-not-in-course', { exam: workspace.name.slice(0, 80) })
  if (workspace.kind === 'challenge' && !own.course.labs.some((lab) => workspace.labs.includes(lab.id)))
    throw callError('challenge-not-in-course', {})
  const lastLab = findLastLab(workspace)
  const current = own.course.labs.find((lab) => lab.id === lastLab) ?? course.labs[0]
  if (current === undefined) throw callError('course-absent', { folder: course.folder })
  const { exam, challenge, timeline, valuesKey } = workspace
  const learner = {
    seed,
    prefix,
    values: valuesFor(valuesKey),
    engine: manifest?.engine,
    release: manifest?.release,
    attempts: findAttempts(lines)
  }
  const switchingTo = workspaces.find(
    (other) => manifest?.returnTo && other !== workspace && other.id === manifest.workspace
  )
  return { ...own, ...learner, whole, workspace, workspaces, switchingTo, exam, challenge, timeline, current }
}
