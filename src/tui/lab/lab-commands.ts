import { isExperiment, isOfQuestions } from '../../course/course.ts'
import { listTaskQuestions } from '../../course/quiz.ts'
import type { ExperimentCheck } from '../../course/schema/check.ts'
import type { Question } from '../../course/schema/question.ts'
import { fitText } from '../../render/terminal/cells.ts'
import { skipQuestion } from '../../testbed/actions/answers.ts'
import type { CommandHandlers } from '../frame/keys.ts'
import type { Ui } from '../frame/ui.ts'
import type { Confirmation } from '../frame/useConfirmation.ts'
import { findOpening } from '../quiz/quiz.ts'
import { findOpenCheck } from './checklist.ts'
import { isComplete } from './end-page.ts'
import { listToRun, pickExperiment } from './experiment.ts'
import { findRedCheck } from './foot.ts'
import { askForHint } from './help-commands.ts'
import type { LabAction, LabToOpen } from './lab-state.ts'
import { nameBlock } from './predictions.ts'
import type { LabModel } from './useLabModel.ts'
import type { Unread } from './useUnread.ts'

export type Dispatch = (action: LabAction | { readonly type: 'open-lab'; readonly lab: LabToOpen }) => void

export const bindLabKeys = (
  model: LabModel,
  ui: Ui,
  dispatch: Dispatch,
  confirmation: Confirmation,
  unread: Unread
): CommandHandlers => {
  const { lab, state, groups, entries, sections, task, hintsGiven, next, rows, limit, prediction } = model
  const words = ui.language.messages.tui

  const step = (by: number): void =>
    dispatch(
      state.panes.focus === 'tasks'
        ? { type: 'choose-check', by, count: entries.length }
        : { type: 'scroll', by, limit }
    )
  const goToSection = (section: number): void => {
    if (section === sections.length && isComplete(lab, ui.study.progress.get(lab.id))) {
      dispatch({ type: 'show', page: 'end' })
    }
    if (section < 0 || section >= sections.length) return
    const skipped = section > state.section ? unread.leave() : 0
    const row = section < state.section ? unread.takeRow(section) : undefined
    dispatch({ type: 'go-to-section', section, row, check: findOpenCheck(groups, sections[section]?.task) })
    if (skipped > 0) ui.say(words.lab.unread({ rows: skipped, page: state.section + 1 }))
  }
  const openQuestions = (): void => {
    if (prediction !== undefined && state.page !== 'end') {
      dispatch({ type: 'open-quiz', task: undefined, question: prediction.id, isPractice: false, isPrediction: true })
      return
    }
    // A task that has only predictions must not hide the questions that earn points.
    const isOwn = ({ task: id, points }: Question): boolean => id === task?.id && (points > 0 || isOfQuestions(lab))
    const ofTask = lab.quiz.some(isOwn) ? task?.id : undefined
    const opening = findOpening(listTaskQuestions(lab.quiz, ofTask), ui.study.progress.get(lab.id)?.understood ?? [])
    if (opening === undefined) ui.say(words.questions.none)
    else {
      dispatch({ type: 'open-quiz', task: ofTask, ...opening })
      if (ofTask === undefined && task !== undefined) ui.say(words.questions.ofLab)
    }
  }
  return {
    move: step,
    // One row of the previous page stays in view.
    page: (by) => dispatch({ type: 'scroll', by: by * Math.max(1, model.height - 1), limit }),
    edge: (by) => step(by * Math.max(rows.length, entries.length)),
    section: (by) => {
      if (state.page === 'check') dispatch({ type: 'choose-check', by, count: entries.length })
      else if (state.page === 'end' && by < 0) dispatch({ type: 'close-page' })
      else goToSection(state.section + by)
    },
    focus: (by) => dispatch({ type: 'focus-next', by }),
    // With a screen reader there is one pane at a time.
    ...(ui.paint.spoken ? {} : paneCommands(dispatch)),
    questions: openQuestions,
    skip: () => {
      const { none, skipped, shown } = ui.language.messages.predictions
      const { id, after } = state.page === 'lesson' ? (model.hiddenOutcome ?? {}) : {}
      if (after !== undefined && id !== prediction?.id) {
        model.reading.add({ blocks: [nameBlock(lab, after)] })
        ui.say(shown)
      } else if (prediction === undefined || state.page !== 'lesson') ui.say(none)
      else
        void skipQuestion(ui.home, ui.study, lab, prediction).then(() => {
          ui.refreshProgress()
          ui.say(skipped)
        }, ui.sayProblem)
    },
    variant: () => {
      const name = model.choice.other
      const { chosen, noVariants } = ui.language.messages.lessonParts
      if (name !== '') {
        model.reading.add({ variants: [name] })
        // The chosen block is an index, and the other variant may have another number of blocks.
        dispatch({ type: 'go-to-section', section: state.section, row: state.lessonScroll, check: undefined })
      }
      ui.say(name === '' ? noVariants : chosen(name))
    },
    experiment: () => nextOfExperiment(model, ui, dispatch),
    checkNow: ui.recheck.outdate,
    events: () => {
      dispatch({ type: 'toggle-events' })
      if (!model.areas.some(({ pane }) => pane === 'cluster')) dispatch({ type: 'focus', pane: 'cluster' })
    },
    summary: () => dispatch({ type: 'show', page: 'end' }),
    dismiss: () => {
      const { inUi } = ui.language.messages.remarks
      const remark = model.remarks.takeNext()
      if (remark === undefined) ui.say(inUi.none)
      else {
        if (state.page !== 'end') dispatch({ type: 'show', page: 'end' })
        confirmation.ask(inUi.ask({ id: remark.id, line: fitText(remark.line, 30) }), () => model.remarks.hide(remark))
      }
    },
    open: () => {
      if (state.page === 'end') {
        if (next !== undefined) ui.openLab(next.lab)
        return
      }
      if (isOfQuestions(lab)) openQuestions()
      else if (state.page === 'check') dispatch({ type: 'close-page' })
      else if (entries.length > 0) {
        const open = entries.findIndex(({ result }) => result && result.id === model.challenge?.firstOpen?.id)
        const check = state.panes.focus === 'tasks' ? -1 : (findRedCheck(model) ?? open)
        if (check !== -1) dispatch({ type: 'go-to-check', check })
        dispatch({ type: 'show', page: 'check' })
      }
    },
    hint: () => {
      if (task === undefined) {
        ui.say(words.hints.noTask)
        return
      }
      // The first key shows the hints given so far again, which costs nothing. The next key takes a new hint.
      if (state.page === 'hints' || hintsGiven === 0) askForHint(model, ui, confirmation)
      dispatch({ type: 'show', page: 'hints' })
    }
  }
}

const paneCommands = (dispatch: Dispatch): CommandHandlers => ({
  zoom: () => dispatch({ type: 'zoom' }),
  split: (by) => dispatch({ type: 'split', by }),
  hide: () => dispatch({ type: 'hide' }),
  unhide: () => dispatch({ type: 'unhide' })
})

/** Shows an experiment, runs the shown and the remaining experiments, or stops the experiment that runs. */
const nextOfExperiment = (model: LabModel, ui: Ui, dispatch: Dispatch): void => {
  const { lab, state, entries, task, experiments } = model
  const show = (experiment: ExperimentCheck | undefined): void => {
    const index = entries.findIndex(({ definition }) => definition === experiment)
    if (index === -1) ui.say(ui.language.messages.tui.experiment.none)
    else {
      dispatch({ type: 'go-to-check', check: index })
      dispatch({ type: 'show', page: 'check' })
    }
  }
  const hasPassed = (id: string): boolean =>
    entries.some(({ definition, outcome }) => definition.id === id && outcome === 'pass')
  const chosen = entries[state.check]?.definition
  const experiment = chosen !== undefined && isExperiment(chosen) ? chosen : undefined
  const follow = (next: ExperimentCheck): void =>
    dispatch({ type: 'go-to-check', check: entries.findIndex(({ definition }) => definition === next) })
  if (experiments.running !== undefined) experiments.stop()
  else if (experiment !== undefined && state.page === 'check') experiments.run(listToRun(model, experiment), follow)
  else if (experiment !== undefined && (state.panes.focus === 'tasks' || !hasPassed(experiment.id))) show(experiment)
  else show(pickExperiment(lab, task?.id, hasPassed))
}
