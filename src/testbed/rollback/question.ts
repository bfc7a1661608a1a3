// This module puts a plan into words, which the terminal UI and the command line share.

import { formatAge } from '../../base/text/elapsed.ts'
import { type Course, listFactChecks } from '../../course/course.ts'
import type { Language, Messages } from '../../i18n/messages.ts'
import { countCreditInState } from '../../progress/score/credit.ts'
import { countLostWork, listWork } from '../../progress/score/work.ts'
import { type Contents, noContents } from '../../progress/store/contents.ts'
import { type ChangePlan, type ChangeRequest, changesNothing, goesToStart } from './plan.ts'
import { listUnearnedTasks } from './way-to-start.ts'

export interface ChangeQuestion {
  /** The lines are sentences. Some sentences are followed by an indented line for each lab. */
  readonly lines: readonly string[]
  readonly question: string
}

const listUnder = (heading: string, items: readonly string[]): readonly string[] =>
  items.length === 0 ? [] : [heading, ...items.map((item) => `  ${item}`)]

/** Describes the labs in a snapshot, in one line. */
export const describeContents = (
  course: Pick<Course, 'labs'>,
  holds: Contents | undefined,
  { rollback: words }: Messages
): string => {
  if (holds === undefined) return words.holds.unknown
  const groups = Map.groupBy(listWork(course, holds), ({ state }) => state)
  const parts = [...groups].map(([state, work]) => words.holds[state](work.map(({ lab }) => lab)))
  return parts.length === 0 ? words.holds.nothing : words.holds.all(parts)
}

const describeLosses = (
  { study, holds, base, request }: ChangePlan,
  { messages: { rollback: words }, locale }: Language
): readonly string[] => {
  const {
    course,
    timeline: { present }
  } = study
  const target = base?.holds ?? noContents
  const labs = course.labs.filter((lab) => countLostWork(lab, present, target) > 0)
  const unchecked = holds === undefined ? [words.unchecked] : []
  const ids = labs.map(({ id }) => id)
  if (request.kind === 'rebuild') return [...listUnder(words.losesOn(request.node), ids), ...unchecked]
  if (base === undefined) return request.kind === 'start' ? [words.stays(request.lab)] : unchecked
  const restores =
    base.before === undefined
      ? words.restores(base.name)
      : words.restoresBefore({ name: base.name, command: base.before })
  const age = Number.isNaN(Date.parse(base.createdAt)) ? [] : [words.age(formatAge(base.createdAt, Date.now(), locale))]
  if (base.holds === undefined) return [restores, ...age, ...listUnder(words.mayLose, ids), ...unchecked]
  const losses = labs.map((lab) =>
    words.loss({
      lab: lab.id,
      isAll: target.labs[lab.id] === undefined,
      now: countCreditInState(study, lab, present),
      after: countCreditInState(study, lab, target)
    })
  )
  // The journal knows only the last check before such a snapshot.
  const inDoubt = base.isChecked ? [] : listWork(course, present).flatMap(({ lab }) => (ids.includes(lab) ? [] : lab))
  // The header may have shown more points a moment ago.
  const fallen = labs.filter((lab) => {
    const { passedAt = {}, passing = [] } = study.progress.get(lab.id) ?? {}
    return listFactChecks(lab).some(({ id }) => id in passedAt && !passing.includes(id))
  })
  return [
    restores,
    ...age,
    ...listUnder(words.loses, losses),
    ...(fallen.length > 0 ? [words.fallen(fallen.map(({ id }) => id))] : []),
    ...listUnder(words.savedUnchecked, inDoubt),
    ...(holds && losses.length + inDoubt.length === 0 ? [words.losesNothing] : []),
    ...unchecked
  ]
}

const questionOf = (request: ChangeRequest, { cli, rollback }: Messages): string => {
  if (request.kind === 'start') return rollback.questions.start(request.lab)
  if (request.kind === 'rebuild') return cli.rebuild.question(request.node)
  if (request.kind !== 'solve') return rollback.questions.restore
  return request.fromStart ? rollback.questions.solveFromStart(request.lab) : cli.solve.question
}

export const describeChange = (plan: ChangePlan, language: Language): ChangeQuestion => {
  const { messages } = language
  const { request, solving, isInDrill } = plan
  const words = messages.rollback
  const solved = goesToStart(request) ? solving.map(({ lab }) => lab.id) : []
  const hasUnearned = solving.some((step) => listUnearnedTasks(step).length > 0)
  const rebuilt = solving.flatMap(({ lab, tasks, earned }) =>
    tasks.some((task) => earned.includes(task)) ? lab.id : []
  )
  return {
    lines: [
      ...describeLosses(plan, language),
      ...(solved.length > 0 ? [words.solves(solved)] : []),
      ...(rebuilt.length > 0 ? [messages.backup.rebuilds(rebuilt)] : []),
      ...(hasUnearned ? [words.earnNothing] : []),
      ...(changesNothing(plan) ? [] : [isInDrill ? words.inDrill : words.undoable])
    ],
    question: questionOf(request, messages)
  }
}

/** Returns the sentence that is shown after the work. */
export const describeResult = ({ request, base }: ChangePlan, { cli, rollback }: Messages): string => {
  if (request.kind === 'start') return cli.goto.done(request.lab)
  return request.kind === 'undo' ? rollback.undone(base?.before ?? '') : cli.snapshot.restored(base?.name ?? '')
}
