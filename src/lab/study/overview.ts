// The whole course with its workspaces, as `labs`, `status` and the terminal UI list them.

import { isInExamDesk } from '../../common/desk.ts'
import { commandOfChallenge } from '../../course/challenge/kinds.ts'
import type { Messages } from '../../i18n/messages.ts'
import type { Study } from './build-study.ts'
import type { Closure } from './schedule.ts'
import { findLastLab, type Workspace } from './workspace.ts'

/** The whole course. The labs of a running exam stand in it with their points in that exam. The desk of an exam has no homework to list. */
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
  /** The arguments of the command that opens it. An exam that has ended has none. */
  readonly opensWith: string | undefined
}

const findCommand = (workspace: Workspace): string | undefined => {
  const { challenge, exam } = workspace
  if (challenge) return commandOfChallenge(challenge)
  return exam ? undefined : `goto ${findLastLab(workspace)}`
}

/** The open workspace first. A passed challenge is left out when it is not open: it has no work to go on with. */
export const summarizeWorkspaces = ({ workspace: open, workspaces }: Study): readonly WorkspaceSummary[] =>
  [
    open,
    ...workspaces.filter((other) => other.id !== open.id && other.labs.length > 0 && !other.challenge?.passedAt)
  ].map((workspace) => {
    const { name, kind, labs } = workspace
    return { name, kind, labs, isOpen: workspace === open, opensWith: findCommand(workspace) }
  })

/** The way from the open workspace to the course. Nothing in the course itself. */
export const describeWayBack = (study: Study, { workspace: words }: Messages): readonly string[] => {
  const [open, course] = summarizeWorkspaces(study)
  if (open === undefined || open.kind === 'course') return []
  return [words.wayBack(open.kind === 'lab' ? (course?.opensWith ?? '') : `${open.kind} end`)]
}

/** Says which workspace is open, which others have work, and how to get there. Nothing while the course is the only one. */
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

/** The note beside a lab whose own workspace exists, or whose challenge is not finished. */
export const describeWorkspacesOf = (study: Study, lab: string, { workspace: words }: Messages): readonly string[] =>
  summarizeWorkspaces(study).flatMap((summary) =>
    summary.kind !== 'course' && summary.labs.includes(lab) && (summary.isOpen || summary.opensWith)
      ? words.mark(summary)
      : []
  )
