import { isBehaviour, isOfQuestions } from '../../course/course.ts'
import { isInExam } from '../../course/exam.ts'
import { questionsOf } from '../../course/quiz.ts'
import type { BehaviourCheck } from '../../course/schema/check.ts'
import { callError } from '../../errors.ts'
import { appendJournal } from '../../lab/store/journal.ts'
import type { PlacedCode } from '../../markdown/render.ts'
import { splitAtGaps } from '../../text/code-kind.ts'
import { type NodeName, nodeNames } from '../../topology.ts'
import type { CommandHandlers } from '../frame/keys.ts'
import type { Ui } from '../frame/ui.ts'
import type { Confirmation } from '../frame/useConfirmation.ts'
import { openingAt } from '../quiz/quiz.ts'
import { type ShellDeck, whenWaiting } from '../shell/deck.ts'
import { firstOpenCheck } from './checklist.ts'
import { isComplete } from './end-page.ts'
import { firstExperiment } from './experiment.ts'
import { redCheck } from './foot.ts'
import { type LabAction, type LabToOpen, labToOpen } from './lab-state.ts'
import { nextCode } from './lesson-code.ts'
import type { LabModel } from './useLabModel.ts'

type Dispatch = (action: LabAction | { readonly type: 'open-lab'; readonly lab: LabToOpen }) => void

/** The commands of keys in the panes of a lab. */
export const labCommands = (
  model: LabModel,
  ui: Ui,
  shells: ShellDeck,
  dispatch: Dispatch,
  confirmation: Confirmation
): CommandHandlers => {
  const { lab, state, groups, entries, sections, task, hintsGiven, next, rows, limit } = model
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
    dispatch({ type: 'go-to-section', section, check: firstOpenCheck(groups, sections[section]?.task) })
  }
  const openQuestions = (): void => {
    const ofTask = lab.quiz.some((question) => question.task === task?.id) ? task?.id : undefined
    const opening = openingAt(questionsOf(lab.quiz, ofTask), ui.study.progress.get(lab.id)?.understood ?? [])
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
    code: (by) => void chooseCode(by, model, ui, dispatch),
    // With a screen reader there is one pane at a time, and shells have the whole terminal.
    ...(ui.paint.spoken ? {} : paneCommands(model, ui, shells, dispatch)),
    questions: openQuestions,
    experiment: () => nextOfExperiment(model, ui, dispatch),
    summary: () => dispatch({ type: 'show', page: 'end' }),
    open: () => {
      if (state.page === 'end') {
        if (next !== undefined) dispatch({ type: 'open-lab', lab: labToOpen(next, ui.paint) })
        return
      }
      if (isOfQuestions(lab)) openQuestions()
      else if (state.page === 'check') dispatch({ type: 'close-page' })
      else if (entries.length > 0) {
        const red = state.panes.focus === 'tasks' ? undefined : redCheck(model)
        if (red !== undefined) dispatch({ type: 'choose-check', by: red - state.check, count: entries.length })
        dispatch({ type: 'show', page: 'check' })
      }
    },
    hint: () => {
      if (task === undefined) {
        ui.say(words.hints.noTask)
        return
      }
      // The first key shows the hints given so far again, which costs nothing. The next one takes a new hint.
      if (state.page === 'hints' || hintsGiven === 0) takeHint(model, ui, confirmation)
      dispatch({ type: 'show', page: 'hints' })
    }
  }
}

const paneCommands = (model: LabModel, ui: Ui, shells: ShellDeck, dispatch: Dispatch): CommandHandlers => ({
  zoom: () => dispatch({ type: 'zoom' }),
  split: (by) => dispatch({ type: 'split', by }),
  hide: () => dispatch({ type: 'hide' }),
  unhide: () => dispatch({ type: 'unhide' }),
  type: () => {
    const block = chooseCode(0, model, ui, dispatch)
    const [first = model.node] = block?.machines ?? []
    const node = block?.machines.includes(model.node) ? model.node : first
    if (block !== undefined && typeOn(node, block, ui, shells)) dispatch({ type: 'typed', on: node })
  },
  typeInTurn: () => {
    const block = chooseCode(0, model, ui, dispatch)
    if (block === undefined) return
    const machines = block.machines.length > 1 ? block.machines : nodeNames
    const typedOn = block === model.code[model.state.code ?? -1] ? model.state.typedOn : []
    const next = machines.find((node) => !typedOn.includes(node))
    // A block that appends to a file must not run twice by accident.
    if (next === undefined) ui.say(ui.language.messages.tui.code.typedOnAll)
    else if (typeOn(next, block, ui, shells)) dispatch({ type: 'typed', on: next })
  }
})

/**
 * Types a block into the shell of a controller, which gets the keyboard.
 * @returns false where a program runs there, which would take the text
 */
const typeOn = (node: NodeName, { text, keepsGoing }: PlacedCode, ui: Ui, shells: ShellDeck): boolean => {
  const words = ui.language.messages.tui.code
  const shell = shells.get(node)
  if (shell.isRunning) {
    ui.say(words.busy({ node, key: nodeNames.indexOf(node) + 1 }))
    return false
  }
  ui.keyTarget.current.shared.shell?.(nodeNames.indexOf(node))
  whenWaiting(shell, () => {
    if (text.includes('\n') && !shell.takesLines) ui.say(words.severalLines)
    else {
      shell.typeBlock(text, keepsGoing)
      if (splitAtGaps(text).length > 1) ui.say(words.gap)
    }
  })
  return true
}

/** Chooses a block of code, `by` blocks from the chosen one or else the first in view, and returns it. */
const chooseCode = (by: number, model: LabModel, ui: Ui, dispatch: Dispatch): PlacedCode | undefined => {
  const scroll = model.state.page === 'lesson' ? model.scroll : model.state.lessonScroll
  const code = nextCode(model.code, model.state.code, by, { scroll, rows: model.height })
  const block = code === undefined ? undefined : model.code[code]
  if (code === undefined || block === undefined) ui.say(ui.language.messages.tui.code.none)
  // Typing the block may open the first shell, which takes rows of the lesson. The block stays in view then.
  // The row above a block names its controllers, and those on which it was typed.
  else
    dispatch({
      type: 'choose-code',
      code,
      first: Math.max(0, block.first - 1),
      last: block.last,
      rows: model.heightBesideShell
    })
  return block
}

/** Shows an experiment, runs the one that shows, or stops the one that runs. */
const nextOfExperiment = ({ lab, state, entries, task, experiments }: LabModel, ui: Ui, dispatch: Dispatch): void => {
  const show = (experiment: BehaviourCheck | undefined): void => {
    const index = entries.findIndex(({ definition }) => definition === experiment)
    if (index === -1) {
      ui.say(ui.language.messages.tui.experiment.none)
      return
    }
    dispatch({ type: 'choose-check', by: index - state.check, count: entries.length })
    dispatch({ type: 'show', page: 'check' })
  }
  const hasPassed = (id: string): boolean =>
    entries.some(({ definition, outcome }) => definition.id === id && outcome === 'pass')
  const chosen = entries[state.check]?.definition
  const experiment = chosen !== undefined && isBehaviour(chosen) ? chosen : undefined
  if (experiments.running !== undefined) experiments.stop()
  else if (experiment !== undefined && state.page === 'check') experiments.run(experiment)
  else if (experiment !== undefined && (state.panes.focus === 'tasks' || !hasPassed(experiment.id))) show(experiment)
  else show(firstExperiment(lab, task?.id, hasPassed))
}

/** Records that the next hint of the task is given. */
const takeHint = ({ lab, task, hintsGiven }: LabModel, ui: Ui, { ask }: Confirmation): void => {
  if (isInExam(ui.study.course, lab.id)) ui.sayProblem(callError('exam-no-help', { lab: lab.id }))
  else if (task !== undefined && hintsGiven < task.hints.length) {
    const take = (): void =>
      void appendJournal(ui.home, { event: 'hint', lab: lab.id, task: task.id, rung: hintsGiven + 1 }).then(
        ui.refreshProgress,
        ui.sayProblem
      )
    const cost = ui.study.course.file.grading?.hintCost ?? 0
    if (cost > 0) ask(ui.language.messages.tui.hints.confirm(cost), take)
    else take()
  }
}
