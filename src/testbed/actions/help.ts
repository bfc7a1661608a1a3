// This module offers and records hints, and the help in a challenge. Commands and the terminal UI share it.

import { callError } from '../../base/errors.ts'
import type { Help } from '../../course/challenge/kinds.ts'
import { type CourseLab, isOfQuestions } from '../../course/course.ts'
import type { Messages } from '../../i18n/messages.ts'
import { isNewHelp } from '../../progress/journal/challenges.ts'
import { appendJournal } from '../../progress/journal/journal.ts'
import type { JournalEvent } from '../../progress/journal/journal-line.ts'
import { hasPassedTask } from '../../progress/score/earned.ts'
import { hasWatcherJustTyped } from '../../progress/store/classroom.ts'
import type { Home } from '../../progress/store/home.ts'
import type { Study } from '../../progress/study/build-study.ts'

/** @throws call error `exam-no-help` */
export const requireHelp = (study: Study, lab: CourseLab): void => {
  if (study.workspace.rules.help === 'none') throw callError('exam-no-help', { lab: lab.id })
}

export interface HelpOffer {
  /** This text says what the help costs. It is undefined for free help, which needs no question. */
  readonly price: string | undefined
  /** Help that takes all points of a run needs a yes, even in a script. */
  readonly needsYes?: boolean
  /** Records the help, right before it is shown. */
  readonly take: () => Promise<void>
}

/**
 * Offers help that is free for a watching instructor.
 * @param record gets the key that marks the instructor's help in the journal
 */
const offer = async (
  home: Home,
  price: string | undefined,
  record: (ofWatcher: { readonly isFree: true } | undefined) => JournalEvent
): Promise<HelpOffer> => {
  const isOfWatcher = await hasWatcherJustTyped(home)
  return {
    price: isOfWatcher ? undefined : price,
    take: async () => {
      // A watching instructor may also be the person who answers the question.
      const isFree = isOfWatcher || (await hasWatcherJustTyped(home))
      await appendJournal(home, record(isFree ? { isFree } : undefined))
    }
  }
}

/** Offers a hint of a lesson's task. @throws call error `exam-no-help` */
export const offerHint = async (
  home: Home,
  study: Study,
  { lab, task, rung }: { readonly lab: CourseLab; readonly task: string; readonly rung: number },
  { cli }: Messages
): Promise<HelpOffer> => {
  requireHelp(study, lab)
  const { hintCost = 0 } = study.whole.course.file.grading ?? {}
  const price = hintCost > 0 && !hasPassedTask(study.journal, lab, task) ? cli.hintPrice(hintCost) : undefined
  const workspace = study.workspace.id
  return offer(home, price, (ofWatcher) => ({ event: 'hint', lab: lab.id, task, rung, ...ofWatcher, workspace }))
}

/** Offers a step of help in a challenge. Only the cause in a repair has a price. @throws call error `exam-no-help` */
export const offerHelp = async (
  home: Home,
  study: Study,
  lab: CourseLab,
  help: Help,
  { challenge: words }: Messages
): Promise<HelpOffer> => {
  requireHelp(study, lab)
  const { challenge: run, workspace } = study
  if (run === undefined || !isNewHelp(run, help)) return { price: undefined, take: async () => undefined }
  const endsPoints = run.kind === 'repair' && help.kind === 'causes' && !run.isCauseNamed
  const offered = await offer(home, endsPoints ? words.causeEndsPoints : undefined, (ofWatcher) => ({
    event: 'challenge-help',
    ...help,
    ...(ofWatcher ?? (endsPoints && { endsPoints })),
    workspace: workspace.id
  }))
  return { ...offered, needsYes: endsPoints }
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
