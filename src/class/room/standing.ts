// This module summarizes where a learner stands, from the journal.

import { deskPrefix } from '../../base/desk.ts'
import { QuorateError } from '../../base/errors.ts'
import type { ChallengeKind } from '../../course/challenge/kinds.ts'
import type { Course } from '../../course/course.ts'
import type { JournalLine } from '../../progress/journal/journal.ts'
import { upgradeJournal } from '../../progress/journal/upgrade-journal.ts'
import { sumPresentTotal } from '../../progress/score/total.ts'
import type { Briefing } from '../../progress/store/classroom.ts'
import { courseWorkspace, isHomeworkId } from '../../progress/store/workspace-id.ts'
import { buildStudy, type Study, type StudySources } from '../../progress/study/build-study.ts'

/** The points match the learner's desk. In an exam, only checks count, as nobody judges answers before the grade. */
interface Points {
  readonly reached: number
  readonly possible: number
}

export interface Standing {
  /** This lab was opened last, or else checked last, or else is the first lab of a running exam. */
  readonly lab?: string | undefined
  readonly isPassed: boolean
  /** This task has the lab's first check that does not pass. */
  readonly task?: string | undefined
  /** This check turned green last. */
  readonly green?: { readonly check: string; readonly at: string } | undefined
  /** This check has been red for the longest time without a break. */
  readonly red?: { readonly check: string; readonly since: string } | undefined
  /** This number counts the hints in this lab, or in a challenge all help. */
  readonly hints: number
  readonly challenge?: ChallengeKind
  /** `points` covers this lab, and `total` the whole course. A challenge has no points of its lab. */
  readonly points?: Points
  readonly total?: Points
  /** These tasks earn nothing, because the reference solution did them. */
  readonly solved?: readonly { readonly lab: string; readonly tasks: readonly string[] }[]
  /** The last results of this lab's checks were written at this time. */
  readonly checkedAt?: string | undefined
}

type Journal = readonly JournalLine[]

/** The room has only the journal of a desk. Its lines name the workspaces, and the last line the open workspace. */
const findWorkspaces = (lines: Journal): NonNullable<StudySources['manifest']> => {
  const since = lines.findLastIndex(({ event }) => event === 'lab-created' || event === 'lab-destroyed')
  const [created, own] = [lines[since], lines.slice(since + 1)]
  const workspace = own.at(-1)?.workspace ?? courseWorkspace
  const others = [...new Set(own.flatMap((line) => line.workspace ?? []))].filter(
    (id) => id !== workspace && isHomeworkId(id)
  )
  const parked = others.map((id) => ({ id, snapshots: [] }))
  return {
    workspace,
    snapshots: [],
    parked,
    prefix: deskPrefix,
    ...(created?.event === 'lab-created' && { id: created.id })
  }
}

/** A journal may name an exam or a challenge that the course lacks. */
const buildAnyStudy = (sources: StudySources): Study => {
  try {
    return buildStudy(sources)
  } catch (error) {
    if (!(error instanceof QuorateError)) throw error
    return buildStudy(sources, courseWorkspace)
  }
}

/**
 * The summary has only names of the course, whatever a journal says.
 * The third argument has what the instructor has set for this learner.
 */
export const summarizeLearner = (
  whole: Course,
  written: Journal,
  { seed = '', due = {}, excused = [] }: Partial<Pick<Briefing, 'due' | 'excused'> & { readonly seed: string }> = {}
): Standing => {
  const lines = upgradeJournal(written)
  const briefing = { due, excused, extraMinutes: 0 }
  const study = buildAnyStudy({ course: whole, seed, manifest: findWorkspaces(lines), lines, briefing })
  const { course, workspace, challenge: run } = study
  const { lines: journal, labs: here } = workspace
  const isNamed = journal.some((line) => line.event === 'opened' && here.includes(line.lab))
  const checked = journal.filter((line) => line.event === 'checked').findLast((line) => here.includes(line.lab))
  const id = isNamed || (workspace.kind !== 'course' && !checked) ? study.current.id : checked?.lab
  const lab = course.labs.find((other) => other.id === id)
  const progress = lab && study.progress.get(lab.id)
  if (lab === undefined || progress === undefined) return { isPassed: false, hints: 0 }
  const total = sumPresentTotal(study.whole)
  const results = course.labs.map((one) => ({ lab: one, solved: study.progress.get(one.id)?.solved ?? [] }))
  // In an exam, nobody judges answers before the grade.
  const possible = workspace.rules.hasClock ? lab.checks.reduce((sum, { points }) => sum + points, 0) : lab.points
  const solved = results.flatMap(({ lab: { id: name, tasks: ofLab }, solved: done }) => {
    const tasks = ofLab.map((task) => task.id).filter((task) => done.includes(task))
    return tasks.length === 0 ? [] : { lab: name, tasks }
  })
  /** This map has each check's last outcome and the time when that outcome began, in the order of these times. */
  const states = new Map<string, { readonly outcome: string; readonly at: string }>()
  for (const line of journal) {
    if (line.event !== 'checked' || line.lab !== lab.id) continue
    for (const { id } of lab.checks) {
      const outcome = line.checks[id]
      // A controller that did not answer says nothing about the check.
      if (outcome === undefined || outcome === 'error' || outcome === states.get(id)?.outcome) continue
      states.delete(id)
      states.set(id, { outcome, at: line.at })
    }
  }
  const green = [...states].findLast(([, { outcome }]) => outcome === 'pass')
  const red = states.entries().find(([, { outcome }]) => outcome === 'fail')
  const isPassed = run ? run.passedAt !== undefined : progress.state === 'passed'
  const isOpen = (task: string): boolean =>
    lab.checks.some(({ id, task: own }) => own === task && states.has(id) && states.get(id)?.outcome !== 'pass')
  return {
    lab: lab.id,
    isPassed,
    task: lab.tasks.find(({ id }) => isOpen(id))?.id,
    green: green && { check: green[0], at: green[1].at },
    red: red && { check: red[0], since: red[1].at },
    ...(run ? { challenge: run.kind } : { points: { reached: progress.pointsNow, possible } }),
    total: { reached: total.credit, possible: total.possible },
    solved,
    checkedAt: journal.findLast((line) => line.event === 'checked' && line.lab === lab.id)?.at,
    hints: run?.help ?? lab.tasks.reduce((sum, { id }) => sum + (progress.hints[id] ?? 0), 0)
  }
}
