// This module prices and records hints, and the help in a challenge. Commands and the terminal UI share it.

import { callError } from '../../common/errors.ts'
import { getChallengeName, type Help } from '../../course/challenge/kinds.ts'
import { type CourseLab, isOfQuestions } from '../../course/course.ts'
import type { Messages } from '../../i18n/messages.ts'
import { findHelpCost } from '../store/challenges.ts'
import { hasWatcherJustTyped } from '../store/classroom.ts'
import type { Home } from '../store/home.ts'
import { appendJournal } from '../store/journal.ts'
import type { Study } from '../study/build-study.ts'
import { findHelpRule } from '../study/workspace.ts'

/** @throws call error `exam-no-help` */
export const requireHelp = (study: Study, lab: CourseLab): void => {
  if (findHelpRule(study, lab.id) === 'none') throw callError('exam-no-help', { lab: lab.id })
}

export interface HelpOffer {
  /** This text says what the help costs. It is undefined for free help, which needs no question. */
  readonly price: string | undefined
  /** Records the help, right before it is shown. */
  readonly take: () => Promise<void>
}

/** Offers a hint of a lesson's task. @throws call error `exam-no-help` */
export const offerHint = (
  home: Home,
  study: Study,
  { lab, task, rung }: { readonly lab: CourseLab; readonly task: string; readonly rung: number },
  { cli }: Messages
): HelpOffer => {
  requireHelp(study, lab)
  const { hintCost = 0 } = study.whole.course.file.grading ?? {}
  return {
    price: hintCost > 0 ? cli.hintPrice(hintCost) : undefined,
    take: () => appendJournal(home, { event: 'hint', lab: lab.id, task, rung, workspace: study.workspace.id })
  }
}

/** Offers a step of help in a challenge. @throws call error `exam-no-help` */
export const offerHelp = async (
  home: Home,
  study: Study,
  lab: CourseLab,
  help: Help,
  { challenge: words }: Messages
): Promise<HelpOffer> => {
  requireHelp(study, lab)
  const { challenge: run, workspace, whole } = study
  const cost = run ? findHelpCost(run, help) : 0
  if (run === undefined || cost === 0) return { price: undefined, take: async () => undefined }
  const { challenges } = whole.course.file.grading ?? {}
  const percent = challenges?.points[getChallengeName(run)] === undefined ? 0 : (cost * challenges.helpCost) / 100
  const isOfWatcher = await hasWatcherJustTyped(home)
  return {
    price: isOfWatcher ? undefined : words.price({ kind: help.kind, percent, isFirst: run.help === 0 }),
    take: async () => {
      // A watching instructor may also be the person who answers the question.
      const isFree = isOfWatcher || (await hasWatcherJustTyped(home))
      await appendJournal(home, {
        event: 'challenge-help',
        ...help,
        ...(isFree && { isFree }),
        workspace: workspace.id
      })
    }
  }
}

/** Finds the task whose hint helps most, which is the first task that is not done. */
export const findTaskForHint = ({ progress }: Study, lab: CourseLab): string => {
  const at = progress.get(lab.id)
  const open = isOfQuestions(lab)
    ? lab.quiz.filter(({ id }) => at?.understood.includes(id) !== true)
    : lab.checks.filter(({ id }) => at?.checks[id] !== 'pass')
  const task = lab.tasks.find(({ id }) => open.some((one) => one.task === id)) ?? lab.tasks[0]
  return task?.id ?? ''
}
