// Hints, causes and the lesson as help: what they cost, and how they are recorded. Commands and the terminal UI share this.

import { callError } from '../../common/errors.ts'
import { type HelpKind, nameOfChallenge } from '../../course/challenge/kinds.ts'
import { type CourseLab, isOfQuestions } from '../../course/course.ts'
import type { Messages } from '../../i18n/messages.ts'
import { hasMistake } from '../store/challenges.ts'
import type { Home } from '../store/home.ts'
import { appendJournal } from '../store/journal.ts'
import type { JournalEvent } from '../store/journal-line.ts'
import type { Study } from '../study/build-study.ts'
import { findHelpRule } from '../study/workspace.ts'

/** @throws call error `exam-no-help` */
export const requireHelp = (study: Study, lab: CourseLab): void => {
  if (findHelpRule(study, lab.id) === 'none') throw callError('exam-no-help', { lab: lab.id })
}

export interface HelpPrice {
  /** Of the points of the challenge, or else of the task. */
  readonly percent: number
  /** In a challenge, the first help ends "passed alone", also where it costs no points. */
  readonly isOfChallenge: boolean
}

/** What the next help costs. Undefined where it is free, and the learner need not be asked. @throws call error `exam-no-help` */
export const findHelpPrice = (study: Study, lab: CourseLab, kind: HelpKind): HelpPrice | undefined => {
  requireHelp(study, lab)
  const { hintCost = 0, challenges } = study.whole.course.file.grading ?? {}
  const { challenge: run } = study
  if (run === undefined)
    return kind === 'hint' && hintCost > 0 ? { percent: hintCost, isOfChallenge: false } : undefined
  if (run.passedAt !== undefined || (kind === 'lesson' && run.hasReadLesson)) return undefined
  const percent = challenges?.points[nameOfChallenge(run)] === undefined ? 0 : challenges.helpCost
  return percent > 0 || run.help === 0 ? { percent, isOfChallenge: true } : undefined
}

export const describePrice = ({ percent, isOfChallenge }: HelpPrice, { challenge, cli }: Messages): string =>
  isOfChallenge ? challenge.price(percent) : cli.hintPrice(percent)

/** Comes right before the help is shown. @param events are recorded with it @throws call error `exam-no-help` */
export const takeHelp = async (
  home: Home,
  study: Study,
  lab: CourseLab,
  kind: HelpKind,
  ...events: readonly JournalEvent[]
): Promise<void> => {
  requireHelp(study, lab)
  const { id: workspace, rules } = study.workspace
  const all = [...(rules.help === 'counted' ? [{ event: 'challenge-help', kind } as const] : []), ...events]
  if (all.length > 0) await appendJournal(home, ...all.map((event) => ({ ...event, workspace })))
}

/** Records that the learner gets this hint of a task. */
export const takeHint = (home: Home, study: Study, lab: CourseLab, task: string, rung: number): Promise<void> =>
  takeHelp(home, study, lab, 'hint', { event: 'hint', lab: lab.id, task, rung })

/** The task whose hint helps most: the first one that is not done, or in a repair the first one that its mistakes break. */
export const findTaskForHint = ({ progress, challenge: run }: Study, lab: CourseLab): string => {
  const at = progress.get(lab.id)
  const notPassed = lab.checks.filter(({ id }) => at?.checks[id] !== 'pass')
  const broken = notPassed.filter(({ id }) =>
    lab.mistakes.some(({ name, fails }) => run && hasMistake(run, name) && fails.includes(id))
  )
  const checks = broken.length > 0 ? broken : notPassed
  const open = isOfQuestions(lab) ? lab.quiz.filter(({ id }) => at?.understood.includes(id) !== true) : checks
  const task = lab.tasks.find(({ id }) => open.some((one) => one.task === id)) ?? lab.tasks[0]
  return task?.id ?? ''
}
