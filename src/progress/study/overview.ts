// This module describes the whole course and its workspaces for `labs`, `status` and the terminal UI.

import { isInExamDesk } from '../../base/desk.ts'
import { formatChallengeCommand } from '../../course/challenge/kinds.ts'
import type { Messages } from '../../i18n/messages.ts'
import type { Study } from './build-study.ts'
import type { Closure } from './schedule.ts'
import { findLastLab, type Workspace } from './workspace.ts'

/**
 * Widens a study to the whole course. The labs of a running exam keep the points that they have in the exam. The desk
 * of an exam has no homework to list.
 */
export const listWholeCourse = (study: Study): Study => {
  const { whole, exam, course, progress } = study
  if (exam === undefined) return { ...study, ...whole }
  if (isInExamDesk()) return { ...study, workspaces: [study.workspace] }
  const labs = whole.course.labs.map((lab) => course.labs.find(({ id }) => id === lab.id) ?? lab)
  const others = labs.filter((lab) => !course.labs.includes(lab))
  const closed = new Map<string, Closure>(others.map(({ id }) => [id, { why: 'other-exam', exam: exam.id }]))
  return {
    ...study,
    ...whole,
    course: { ...whole.course, labs },
    progress: new Map([...whole.progress, ...progress]),
    closed
  }
}

export interface WorkspaceSummary extends Pick<Workspace, 'name' | 'kind' | 'labs'> {
  readonly isOpen: boolean
  /** These arguments of `quorate` open the workspace. An exam that has ended cannot be opened. */
  readonly opensWith: string | undefined
}

const findCommand = (workspace: Workspace): string | undefined => {
  const { challenge, exam } = workspace
  if (challenge) return formatChallengeCommand(challenge)
  return exam ? undefined : `goto ${findLastLab(workspace)}`
}

/** Lists the open workspace first. A parked challenge that is passed is left out, because no work remains there. */
export const summarizeWorkspaces = ({ workspace: open, workspaces }: Study): readonly WorkspaceSummary[] =>
  [
    open,
    ...workspaces.filter((other) => other.id !== open.id && other.labs.length > 0 && !other.challenge?.passedAt)
  ].map((workspace) => {
    const { name, kind, labs } = workspace
    return { name, kind, labs, isOpen: workspace === open, opensWith: findCommand(workspace) }
  })

/** Says how to get from the open workspace to the course. The result is empty if the course is open. */
export const describeWayBack = (study: Study, { workspace: words }: Messages): readonly string[] => {
  const [open, course] = summarizeWorkspaces(study)
  if (open === undefined || open.kind === 'course') return []
  return [words.wayBack(open.kind === 'lab' ? (course?.opensWith ?? '') : `${open.kind} end`)]
}

/** Says which workspace is open, and how to reach the others. The result is empty if no other workspace has work. */
export const describeWorkspaces = (study: Study, messages: Messages): readonly string[] => {
  const words = messages.workspace
  const [open, ...others] = summarizeWorkspaces(study)
  if (open === undefined || others.length === 0) return []
  const lines = others.map((other) => {
    const way = other.opensWith === undefined ? `submit ${other.name}` : other.opensWith
    return `  ${words.saved({ name: words.name(other), command: study.workspace.rules.mayLeave ? way : undefined })}`
  })
  const wayBack = open.kind === 'lab' ? [] : describeWayBack(study, messages)
  return [messages.cli.sentences([words.open(words.name(open)), ...wayBack]), words.others, ...lines]
}

/** Returns the notes beside a lab that has its own workspace or an unfinished challenge. */
export const describeWorkspacesOfLab = (study: Study, lab: string, { workspace: words }: Messages): readonly string[] =>
  summarizeWorkspaces(study).flatMap((summary) =>
    summary.kind !== 'course' && summary.labs.includes(lab) && (summary.isOpen || summary.opensWith)
      ? words.mark(summary)
      : []
  )
