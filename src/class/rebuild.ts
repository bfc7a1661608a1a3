// After the loss of a learner's controllers, the reference solutions redo the work that the fetched journal shows.

import { type Course, type CourseLab, isOfQuestions, isStandalone } from '../course/course.ts'
import type { JournalEvent, JournalLine } from '../progress/journal/journal-line.ts'
import { hasPassed, hasPassedTask, isOnlySolved } from '../progress/score/earned.ts'
import { courseWorkspace, makeWorkspaceId } from '../progress/store/workspace-id.ts'
import { findLabToResume } from '../progress/study/resume.ts'
import { findClosedParts, withTaughtLabsOpen } from '../progress/study/schedule.ts'

export interface Rebuild {
  /** The learner continues in this lab of the course's workspace. */
  readonly lab: string | undefined
  /** A desk with an empty journal runs this shell text. */
  readonly script: string
  /** Turns the journal of that desk into events for the learner's journal, in which redone work costs no points. */
  readonly toEvents: (lines: readonly JournalLine[]) => readonly JournalEvent[]
}

/** `passed` is not among these events, because the learner's journal says already which labs the learner has passed. */
const keptEvents: readonly JournalLine['event'][] = [
  'lab-created',
  'snapshot-saved',
  'snapshot-restored',
  'snapshot-deleted',
  'went-to',
  'opened'
]

/** @param journal is the learner's journal of the homework */
export const planRebuild = (ofClass: Course, journal: readonly JournalLine[]): Rebuild => {
  const course = withTaughtLabsOpen(ofClass)
  const closed = findClosedParts(course, Date.now())
  const labs = course.labs.filter((lab) => !isOfQuestions(lab))
  const isDone = (lab: CourseLab, task: string): boolean =>
    !isOnlySolved(journal, lab, task) && (hasPassed(journal, lab) || hasPassedTask(journal, lab, task))
  const isBegun = (lab: CourseLab): boolean => lab.checks.some(({ task }) => isDone(lab, task))
  const shared = labs.filter((lab) => !isStandalone(course, lab))
  const reachable = shared.filter((_, index) => !shared.slice(0, index + 1).some(({ id }) => closed.has(id)))
  const next = findLabToResume(course, journal)
  const target = reachable.findLast((lab) => lab.id === next || isBegun(lab))
  const standalone = labs.filter((lab) => isStandalone(course, lab) && !closed.has(lab.id) && isBegun(lab))

  // One solution that fails must not keep the learner from getting a seat.
  const redo = (lab: CourseLab): string =>
    (isBegun(lab) ? lab.tasks : [])
      .filter(({ id }) => isDone(lab, id))
      .map(({ id }) => `quorate solve ${lab.id} ${id} --yes || true\n`)
      .join('')
  const script = [
    ...standalone.map((lab) => `if quorate goto ${lab.id} --yes; then\n${redo(lab)}fi\n`),
    ...(target === undefined ? [] : [`quorate goto ${target.id} --yes\n${redo(target)}`])
  ].join('')

  const beforeNext = shared.slice(
    0,
    Math.max(
      0,
      shared.findIndex(({ id }) => id === next)
    )
  )
  const isFree = (id: string, task: string, workspace = courseWorkspace): boolean => {
    const lab = labs.find((other) => other.id === id)
    if (lab === undefined || ![courseWorkspace, makeWorkspaceId('lab', id)].includes(workspace)) return false
    // A learner who has passed a later lab may have done an earlier lab without a check.
    return beforeNext.includes(lab) ? !isOnlySolved(journal, lab, task) : isDone(lab, task)
  }
  const toEvents: Rebuild['toEvents'] = (lines) =>
    lines.flatMap((line): JournalEvent | [] => {
      const { previous: _, ...event } = line
      if (event.event === 'solved') {
        const { lab, task, controllers = '', workspace } = event
        return isFree(lab, task, workspace) ? { ...event, event: 'rebuilt', controllers } : event
      }
      if (event.event !== 'checked') return keptEvents.includes(event.event) ? event : []
      const solved = event.solved?.filter((task) => !isFree(event.lab, task, event.workspace))
      return { ...event, solved: solved?.length ? solved : undefined }
    })
  return { lab: target?.id, script, toEvents }
}
