// A submission holds the homework, and each exam. Each of these works is judged by itself, with the ids of its own
// labs.

import { mapNodes } from '../../base/topology.ts'
import type { Course } from '../../course/course.ts'
import { findExam, listExams, narrowCourseToExam } from '../../course/grading/exam.ts'
import { addExamToId, removeExamFromId } from '../../course/grading/exam-ids.ts'
import type { Exam } from '../../course/schema/course.ts'
import type { SubmissionFinding } from '../../i18n/subjects/submission-finding.ts'
import { listExamLines, listHomeworkLines } from '../../progress/journal/attempts.ts'
import { findFormerId, type HandedIn } from '../edits/renames.ts'
import { type EditDecision, getLabId } from '../finding.ts'
import { mapItemIds, type Submission, splitByWorkspace } from '../submission/submission.ts'

export interface Work extends HandedIn {
  /** The course of an exam is narrowed to that exam. */
  readonly course: Course
  readonly decisions: readonly EditDecision[]
  /** The values of the work and the causes of its drills are drawn with this key. Homework has no key. */
  readonly valuesKey?: string | undefined
}

/** Takes the output of the controllers out of a submission. */
export const withoutOutput = (submission: Submission): Submission => ({
  ...submission,
  looks: [],
  files: mapNodes(() => []),
  workspaces: undefined,
  claimed: { ...submission.claimed, facts: mapNodes(() => ({})) }
})

const extractHomework = ({ submission, journal }: HandedIn, course: Course): HandedIn => {
  const isOfExam = (id = ''): boolean => findExam(course, getLabId(id)) !== undefined
  const own = mapItemIds(submission, (id) => (isOfExam(id) ? undefined : id))
  return {
    submission: {
      ...(isOfExam(splitByWorkspace(submission)[0]?.labs[0]) ? withoutOutput(own) : own),
      labs: submission.labs.filter((id) => !isOfExam(id)),
      workspaces: submission.workspaces?.filter(({ labs }) => !isOfExam(labs[0]))
    },
    journal: listHomeworkLines(journal)
  }
}

const extractExam = (handedIn: HandedIn, whole: Course, exam: Exam, decisions: readonly EditDecision[]): Work => {
  const course = narrowCourseToExam(whole, exam)
  const isHandedIn = handedIn.submission.labs.includes(exam.id)
  const journal = isHandedIn ? listExamLines(handedIn.journal, exam.id) : []
  // The journal also names the labs that the course has renamed or removed since.
  const known = [...new Set([...exam.labs, ...journal.flatMap((line) => ('lab' in line ? line.lab : []))])]
  const drills = journal.flatMap((line) => ('drill' in line ? line.drill : [])).concat(exam.drills ?? [])
  const toOwnId = (id: string): string | undefined => removeExamFromId(exam.id, { labs: known, drills }, id)
  const workspace = splitByWorkspace(handedIn.submission).find(({ labs }) => labs[0] === exam.id)
  const own = mapItemIds({ ...(workspace ?? withoutOutput(handedIn.submission)), workspaces: undefined }, toOwnId)
  const items = own.asked?.items ?? []
  const withOwnTask = (item: (typeof items)[number]) => ({
    ...item,
    task: item.task?.slice(getLabId(item.id).length + 1)
  })
  const ids = [...Object.keys(own.claimed.outcomes), ...items.map(({ id }) => id)]
  const answered = journal.flatMap((line) => (line.event === 'answered' ? line.lab : []))
  const labs = known.filter((lab) => answered.includes(lab) || ids.some((id) => getLabId(id) === lab))
  return {
    course,
    journal,
    submission: {
      ...own,
      asked: own.asked && { ...own.asked, items: items.map(withOwnTask) },
      labs: isHandedIn ? [...labs, 'drills'] : []
    },
    decisions: decisions.flatMap(({ item, to, ...decision }) => {
      // A lab has the same id in all works.
      const [ownItem, ownTo] = [item, to].map((id) => (id?.includes('.') ? toOwnId(id) : id))
      return ownItem === undefined ? [] : { ...decision, item: ownItem, ...(ownTo && { to: ownTo }) }
    }),
    valuesKey: findFormerId(handedIn, 'lab', exam.id)
  }
}

/** @param handedIn has the whole journal, and today's ids of the exams. @returns the homework, and then each exam */
export const splitByWork = (
  handedIn: HandedIn,
  course: Course,
  decisions: readonly EditDecision[]
): readonly [Work, ...Work[]] => [
  { ...extractHomework(handedIn, course), course, decisions },
  ...listExams(course).map((exam) => extractExam(handedIn, course, exam, decisions))
]

/** These keys of findings have the ids of checks, questions or drills. */
const keysWithIds = ['check', 'checks', 'item', 'items', 'to']

/** Gives the items in a finding of an exam the ids that they have outside of the exam. */
export const addExamToFinding = (exam: string, finding: SubmissionFinding): SubmissionFinding => {
  const toWholeId = (id: string): string => (id.includes('.') ? addExamToId(exam, id) : id)
  const changes = Object.entries(finding)
    .filter(([key]) => keysWithIds.includes(key))
    .map(([key, ids]) => [key, Array.isArray(ids) ? ids.map(toWholeId) : toWholeId(String(ids))])
  return { ...finding, ...Object.fromEntries(changes) }
}
