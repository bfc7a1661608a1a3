// A workspace is one line of work on the controllers. One workspace is open, and the others are parked as snapshots.

import { getChallengeName } from '../../course/challenge/kinds.ts'
import { type Course, isStandalone } from '../../course/course.ts'
import { findExam } from '../../course/grading/exam.ts'
import type { Exam } from '../../course/schema/course.ts'
import { findRunningAttempt, listLinesOfWorkspace } from '../journal/attempts.ts'
import { type ChallengeRun, findChallengeRun, getValuesKey } from '../journal/challenges.ts'
import type { JournalLine } from '../journal/journal-line.ts'
import { buildTimeline, type Timeline } from '../snapshots/timeline.ts'
import { findWorkspaceSnapshots, type WorkspaceLists } from '../store/manifest.ts'
import { isHomeworkId, makeWorkspaceId, parseWorkspaceId, type WorkspaceKind } from '../store/workspace-id.ts'

/** These rules say what a learner may do in a workspace. */
export interface WorkspaceRules {
  /** Help means hints, and in a challenge also the causes and the lesson. Only `free` allows the solution. */
  readonly help: 'free' | 'counted' | 'none'
  readonly hasClock: boolean
  /** If verdicts are hidden, the learner can change an answer, and the last answer counts. */
  readonly hidesVerdicts: boolean
  /** To leave means to open another workspace, or to hand in. */
  readonly mayLeave: boolean
  readonly hasDrills: boolean
  /** A challenge hides the points of its checks, because in a repair they would tell how many checks fail. */
  readonly showsPoints: boolean
  /** Milestones are the snapshots that Quorate saves at the start and the end of each lab. */
  readonly savesMilestones: boolean
}

const homeworkRules = {
  help: 'free',
  hasClock: false,
  hidesVerdicts: false,
  mayLeave: true,
  showsPoints: true,
  savesMilestones: true
} as const

const rulesByKind: Readonly<Record<WorkspaceKind, WorkspaceRules>> = {
  course: { ...homeworkRules, hasDrills: true },
  lab: { ...homeworkRules, hasDrills: false },
  challenge: { ...homeworkRules, help: 'counted', hasDrills: false, showsPoints: false, savesMilestones: false },
  exam: { ...homeworkRules, help: 'none', hasDrills: true, hasClock: true, hidesVerdicts: true, mayLeave: false }
}

export interface Workspace {
  readonly id: string
  readonly kind: WorkspaceKind
  /** The learner sees this name, such as `course`, `power`, `galera.build` or `midterm`. */
  readonly name: string
  /** The workspace holds the work on the labs with these ids. */
  readonly labs: readonly string[]
  /** The values of the workspace are drawn with this key. Homework has no key, and uses the learner's own values. */
  readonly valuesKey: string | undefined
  readonly rules: WorkspaceRules
  /** These journal lines belong to the workspace, and include the results of checks. */
  readonly lines: readonly JournalLine[]
  /** The timeline has the snapshots, the undo points and the present contents of the workspace. */
  readonly timeline: Timeline
  readonly challenge?: ChallengeRun | undefined
  readonly exam?: Exam | undefined
}

export interface WorkspaceSources {
  readonly course: Course
  readonly manifest: WorkspaceLists & { readonly id?: string }
  /** These journal lines cover all workspaces. */
  readonly lines: readonly JournalLine[]
}

/** The course also holds a standalone lab that was begun on its controllers, as versions before 0.10.0 allowed. */
const listLabsOfCourse = ({ course, manifest }: WorkspaceSources, { present }: Timeline): readonly string[] => {
  const isBegunHere = (id: string): boolean =>
    (present.labs[id] !== undefined || present.wentTo === id) &&
    !findWorkspaceSnapshots(manifest, makeWorkspaceId('lab', id))
  return course.labs.flatMap((lab) => (!isStandalone(course, lab) || isBegunHere(lab.id) ? lab.id : []))
}

export const describeWorkspace = (sources: WorkspaceSources, id: string): Workspace => {
  const { course, manifest } = sources
  const { kind, name } = parseWorkspaceId(id)
  const lines = listLinesOfWorkspace(id, sources.lines)
  const timeline = buildTimeline({ ...manifest, snapshots: [...(findWorkspaceSnapshots(manifest, id) ?? [])] }, lines)
  const shared = { id, kind, name, rules: rulesByKind[kind], lines, timeline, valuesKey: undefined }
  if (kind === 'course') return { ...shared, name: id, labs: listLabsOfCourse(sources, timeline) }
  if (kind === 'lab') return { ...shared, labs: [name] }
  const exam = kind === 'exam' ? findExam(course, name) : undefined
  // A desk can get an older journal back while its controllers hold an exam. The learner must then be free to leave.
  const mayLeave = findRunningAttempt(sources.lines)?.exam !== name
  if (exam) return { ...shared, rules: { ...shared.rules, mayLeave }, exam, labs: exam.labs, valuesKey: exam.id }
  const challenge = findChallengeRun(lines, id)
  return challenge
    ? {
        ...shared,
        challenge,
        name: getChallengeName(challenge),
        labs: [challenge.lab],
        valuesKey: getValuesKey(challenge)
      }
    : { ...shared, labs: [] }
}

/** Finds the workspace with the homework of a lab. A standalone lab has no workspace until the learner opens it. */
export const findWorkspaceOfLab = (workspaces: readonly Workspace[], lab: string): Workspace | undefined =>
  workspaces.find(({ id, labs }) => isHomeworkId(id) && labs.includes(lab))

/** Finds the lab that was opened last in a workspace, or else the first lab of the workspace. */
export const findLastLab = ({ lines, labs }: Workspace): string | undefined =>
  lines.filter((line) => line.event === 'opened').findLast(({ lab }) => labs.includes(lab))?.lab ?? labs[0]
