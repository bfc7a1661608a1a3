// A workspace is one line of work on the three controllers. Exactly one is on the controllers, and each other one is a snapshot.

import { nameOfChallenge } from '../../course/challenge/kinds.ts'
import { type Course, isStandalone } from '../../course/course.ts'
import { findExam, isInExam } from '../../course/grading/exam.ts'
import type { ScheduledExam } from '../../course/schema/course.ts'
import { buildTimeline, type Timeline } from '../snapshots/timeline.ts'
import { listLinesOf, runningAttempt } from '../store/attempts.ts'
import { type ChallengeRun, findChallengeRun, keyOfValues } from '../store/challenges.ts'
import type { JournalLine } from '../store/journal-line.ts'
import { findSnapshotsOf, type WorkspaceLists } from '../store/manifest.ts'
import { isHomeworkId, makeWorkspaceId, parseWorkspaceId, type WorkspaceKind } from '../store/workspace-id.ts'

/** What a learner may do in a workspace. */
export interface WorkspaceRules {
  /** Hints, and in a challenge also the causes and the lesson. Only free help includes the reference solution. */
  readonly help: 'free' | 'counted' | 'none'
  /** Whether a clock ends the work. */
  readonly hasClock: boolean
  /** Whether the verdict on an answer is kept back. The learner can then change the answer, and the last answer counts. */
  readonly hidesVerdicts: boolean
  /** Whether the learner may open another workspace, or hand in. */
  readonly mayLeave: boolean
  readonly hasDrills: boolean
  /** Whether its checks show points. In a repair, they would tell how many checks fail. */
  readonly showsPoints: boolean
  /** Whether Quorate saves the start and the end of each lab. */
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
  /** The name by which the learner knows it: `course`, `power`, `galera.build` or `midterm`. */
  readonly name: string
  /** The ids of the labs whose work it holds. */
  readonly labs: readonly string[]
  /** Its values are drawn with this key. Homework has none, because it has the learner's own values. */
  readonly valuesKey: string | undefined
  readonly rules: WorkspaceRules
  /** The journal lines of this workspace, including the results of checks. */
  readonly lines: readonly JournalLine[]
  /** Its snapshots and undo points, and what it holds now. */
  readonly timeline: Timeline
  readonly challenge?: ChallengeRun | undefined
  readonly exam?: ScheduledExam | undefined
}

export interface WorkspaceSources {
  readonly course: Course
  readonly manifest: WorkspaceLists & { readonly id?: string }
  /** The lines of all workspaces. */
  readonly lines: readonly JournalLine[]
  /** The same lines after `withExamsAsLabs`. */
  readonly forGrades: readonly JournalLine[]
}

/** The course also holds a standalone lab that was begun on its controllers, as versions before 0.10.0 allowed. */
const listLabsOfCourse = ({ course, manifest }: WorkspaceSources, { present }: Timeline): readonly string[] => {
  const isBegunHere = (id: string): boolean =>
    (present.labs[id] !== undefined || present.wentTo === id) && !findSnapshotsOf(manifest, makeWorkspaceId('lab', id))
  return course.labs.flatMap((lab) => (!isStandalone(course, lab) || isBegunHere(lab.id) ? lab.id : []))
}

export const describeWorkspace = (sources: WorkspaceSources, id: string): Workspace => {
  const { course, manifest, forGrades } = sources
  const { kind, name } = parseWorkspaceId(id)
  const lines = listLinesOf(id, sources.lines, forGrades)
  const timeline = buildTimeline({ ...manifest, snapshots: [...(findSnapshotsOf(manifest, id) ?? [])] }, lines)
  const shared = { id, kind, name, rules: rulesByKind[kind], lines, timeline, valuesKey: undefined }
  if (kind === 'course') return { ...shared, name: id, labs: listLabsOfCourse(sources, timeline) }
  if (kind === 'lab') return { ...shared, labs: [name] }
  const exam = kind === 'exam' ? findExam(course, name) : undefined
  // A desk can get an older journal back, beside the controllers of an exam. Nothing must hold the learner there.
  const mayLeave = runningAttempt(sources.lines)?.exam !== name
  if (exam) return { ...shared, rules: { ...shared.rules, mayLeave }, exam, labs: exam.labs, valuesKey: exam.id }
  const challenge = findChallengeRun(lines, id)
  return challenge
    ? {
        ...shared,
        challenge,
        name: nameOfChallenge(challenge),
        labs: [challenge.lab],
        valuesKey: keyOfValues(challenge)
      }
    : { ...shared, labs: [] }
}

/** The workspace with the homework of a lab. A standalone lab has none until the learner opens it. */
export const findWorkspaceOfLab = (workspaces: readonly Workspace[], lab: string): Workspace | undefined =>
  workspaces.find(({ id, labs }) => isHomeworkId(id) && labs.includes(lab))

/** The lab that was opened last in a workspace, else its first lab. */
export const findLastLab = ({ lines, labs }: Workspace): string | undefined =>
  lines.filter((line) => line.event === 'opened').findLast(({ lab }) => labs.includes(lab))?.lab ?? labs[0]

/** Which help a learner gets in a lab. A course that is an exam as a whole has labs without help, too. */
export const findHelpRule = (
  { course, workspace }: { readonly course: Course; readonly workspace: Workspace },
  lab: string
): WorkspaceRules['help'] => (isInExam(course, lab) ? 'none' : workspace.rules.help)
