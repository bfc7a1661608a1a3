// The keys for help in a challenge.

import type { HelpKind } from '../../../course/challenge/kinds.ts'
import { takeHelp } from '../../../lab/actions/help.ts'
import type { Foot } from '../../frame/Frame.tsx'
import type { CommandHandlers } from '../../frame/keys.ts'
import type { Ui } from '../../frame/ui.ts'
import type { Confirmation } from '../../frame/useConfirmation.ts'
import { askForHelp, askForHint } from '../help-commands.ts'
import type { LabAction } from '../lab-state.ts'
import type { LabModel } from '../useLabModel.ts'

export const challengeCommands = (
  model: LabModel,
  ui: Ui,
  dispatch: (action: LabAction) => void,
  confirmation: Confirmation
): CommandHandlers => {
  const { lab, state, challenge: view, task, hintsGiven } = model
  const { home, study, say } = ui
  const words = ui.language.messages.challenge.inUi
  if (view === undefined) return { explain: () => say(words.only), lesson: () => say(words.only) }

  const withHelp = (kind: HelpKind, show: () => unknown): void =>
    askForHelp(model, ui, confirmation, kind, () => takeHelp(home, study, lab, kind).then(show))
  const turnTo = (isLesson: boolean): void => {
    view.showLesson(isLesson)
    dispatch({ type: 'go-to-section', section: 0, check: undefined })
  }
  const showCauses = (): void => {
    view.reveal()
    const checks = lab.tasks.flatMap(({ id }) => lab.checks.filter((check) => check.task === id))
    const first = checks.findIndex(({ id }) => `${lab.id}.${id}` === view.firstOpen?.id)
    if (first !== -1 && state.page !== 'check') dispatch({ type: 'go-to-check', check: first })
    dispatch({ type: 'show', page: first === -1 ? 'end' : 'check' })
  }
  return {
    explain: () => {
      if (view.firstOpen === undefined && !view.hasRemarks) say(words.allPass)
      else if (view.isConcealed) withHelp('causes', showCauses)
      else showCauses()
    },
    lesson: () => {
      if (view.showsLesson || study.challenge?.hasReadLesson) turnTo(!view.showsLesson)
      else withHelp('lesson', () => turnTo(true))
    },
    hint: () => {
      const show = (): void => dispatch({ type: 'show', page: 'hints' })
      if (task === undefined) say(words.allPass)
      else if (hintsGiven > 0 && (state.page !== 'hints' || hintsGiven >= task.hints.length)) show()
      else askForHint(model, ui, confirmation, show)
    },
    questions: () => say(words.noQuestions),
    ...(view.isMistakeHidden && { experiment: () => say(words.experimentsLater) }),
    ...(state.page === 'end' && { open: () => undefined })
  }
}

/** The last row while the sheet shows. */
export const challengeFoot = (
  { challenge: view, state, entries }: LabModel,
  { study, language }: Ui
): Foot | undefined => {
  const end = { command: 'exam', words: language.messages.challenge.inUi.end } as const
  if (view === undefined || state.panes.focus === 'shell') return undefined
  if (state.page === 'end' && study.challenge)
    return [...(study.current.repairs ? ['repair' as const] : []), end, 'back']
  if (state.page !== 'lesson' || state.panes.focus !== 'lesson' || state.search !== undefined) return undefined
  if (view.showsLesson)
    return [{ command: 'lesson', words: language.messages.challenge.inUi.sheet }, 'section', 'shell']
  const hasOnlyExperiments = view.checks.result?.outcome === 'pass' && entries.some(({ outcome }) => outcome !== 'pass')
  const experiment: Foot = hasOnlyExperiments ? ['experiment'] : []
  // A narrow window has room only for the first keys, and the way out has to be among them.
  return study.challenge ? [...experiment, end, 'shell', 'explain', 'hint', 'lesson'] : [...experiment, 'shell', 'page']
}
