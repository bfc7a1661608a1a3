// This module plans a command that replaces the state of the controllers. The question and the work follow one plan.

import { callError } from '../../base/errors.ts'
import type { NodeName } from '../../base/topology.ts'
import type { CourseLab } from '../../course/course.ts'
import { findDoneTasks } from '../../progress/score/earned.ts'
import { listSolvedTasks } from '../../progress/score/solved.ts'
import { noContents, noWork } from '../../progress/store/contents.ts'
import { findClosureError, requireLabToWorkOn, requireSolution } from '../../progress/study/study.ts'
import type { Scan } from '../checking/scan.ts'
import { findWayToStart, planSolving, type StartKind, type Way } from './way-to-start.ts'

export type ChangeRequest =
  | { readonly kind: 'restore'; readonly name: string }
  | { readonly kind: 'undo' }
  | { readonly kind: 'start'; readonly lab: string; readonly how: StartKind }
  | { readonly kind: 'solve'; readonly lab: string; readonly task?: string | undefined; readonly fromStart?: boolean }
  | { readonly kind: 'rebuild'; readonly node: NodeName }

export interface ChangePlan extends Way, Scan {
  readonly request: ChangeRequest
  /** In a drill, no undo point is saved, because it would keep the fault of the drill. */
  readonly isInDrill: boolean
}

/** Returns the command as an undo point names it. */
export const formatChangeCommand = (request: ChangeRequest): string => {
  switch (request.kind) {
    case 'restore':
      return `snapshot restore ${request.name}`
    case 'undo':
      return 'undo'
    case 'start':
      return `${request.how === 'reset' ? 'reset' : 'goto'} ${request.lab}`
    case 'solve':
      return `solve ${request.lab}${request.fromStart ? ' --from-start' : ''}`
    case 'rebuild':
      return `rebuild ${request.node}`
  }
}

export const changesNothing = ({ request, base, solving }: ChangePlan): boolean =>
  request.kind !== 'rebuild' && base === undefined && solving.every(({ tasks }) => tasks.length === 0)

/** Tells whether a request takes the controllers to the start of its lab. */
export const goesToStart = (request: ChangeRequest): boolean =>
  request.kind === 'start' || (request.kind === 'solve' && request.fromStart === true)

/** Adds the lab's own tasks as the last step. */
const findWayFromStart = ({ study, holds }: Scan, lab: CourseLab, lastTask: string | undefined): Way => {
  const way = findWayToStart(study, lab, 'needed', holds !== undefined)
  const all = lab.tasks.map(({ id }) => id)
  const tasks = lastTask === undefined ? all : all.slice(0, all.indexOf(lastTask) + 1)
  return { ...way, solving: [...way.solving, planSolving(study, lab, tasks, noContents)] }
}

const findWay = (scan: Scan, request: ChangeRequest): Way => {
  const { study, holds } = scan
  const { milestones, present } = study.timeline
  const nothing: Way = { base: undefined, solving: [], required: [] }
  switch (request.kind) {
    case 'restore': {
      const base = milestones.find(({ name }) => name === request.name)
      if (base === undefined) throw callError('snapshot-unknown', { name: request.name, nearest: undefined })
      return { ...nothing, base }
    }
    case 'undo': {
      const base = milestones.findLast(({ before }) => before !== undefined)
      if (base === undefined) throw callError('nothing-to-undo', {})
      return { ...nothing, base }
    }
    case 'start':
      return findWayToStart(study, requireLabToWorkOn(study, request.lab), request.how, holds !== undefined)
    case 'solve': {
      const lab = requireLabToWorkOn(study, request.lab)
      if (request.fromStart) return findWayFromStart(scan, lab, request.task)
      const { passing } = present.labs[lab.id] ?? noWork
      const solved = listSolvedTasks(study, lab.id)
      const own = findDoneTasks(lab, passing).filter((task) => !solved.includes(task))
      // A learner who names a task wants its solution, even if the task is done.
      const tasks = request.task ? [request.task] : lab.tasks.flatMap(({ id }) => (own.includes(id) ? [] : id))
      return { ...nothing, solving: [planSolving(study, lab, tasks, present)] }
    }
    case 'rebuild':
      return nothing
  }
}

/** @throws call errors if nothing can be restored or a lab may not be solved */
export const planChange = (scan: Scan, request: ChangeRequest, isInDrill = false): ChangePlan => {
  const way = findWay(scan, request)
  for (const { lab } of way.solving) {
    requireSolution(scan.study, lab.id)
    const closed = findClosureError(scan.study, lab.id)
    if (closed !== undefined) throw closed
  }
  return { ...scan, ...way, request, isInDrill }
}
