// This module binds the keys for help in a challenge.

import type { Help } from '../../../course/challenge/kinds.ts'
import { offerHelp, requireHelp } from '../../../testbed/actions/help.ts'
import type { Foot } from '../../frame/Frame.tsx'
import type { CommandHandlers } from '../../frame/keys.ts'
import type { Ui } from '../../frame/ui.ts'
import type { Confirmation } from '../../frame/useConfirmation.ts'
import { askForHelp } from '../help-commands.ts'
import type { LabAction } from '../lab-state.ts'
import type { LabModel } from '../useLabModel.ts'

export const bindChallengeKeys = (
  model: LabModel,
  ui: Ui,
  dispatch: (action: LabAction) => void,
  confirmation: Confirmation
): CommandHandlers => {
  const { lab, state, challenge: view, help } = model
  const { home, study, say } = ui
  const { messages } = ui.language
  const words = messages.challenge.inUi
  if (view === undefined) return { lesson: () => say(words.only) }

  const withHelp = (wanted: Help, show: () => void): void =>
    askForHelp(ui, confirmation, () => offerHelp(home, study, lab, wanted, messages), show)
  const turnTo = (isLesson: boolean): void => {
    view.showLesson(isLesson)
    dispatch({ type: 'go-to-section', section: 0, check: undefined })
  }
  const showLesson = (): void => withHelp({ kind: 'lesson' }, () => turnTo(true))
  const showHelp = (): void => dispatch({ type: 'show', page: 'hints' })
  return {
    lesson: () => (view.showsLesson ? turnTo(false) : showLesson()),
    hint: () => {
      try {
        requireHelp(study, lab)
      } catch (error) {
        return ui.sayProblem(error)
      }
      if (help === undefined) say(words.nothingToTell)
      // The first key shows the steps that the learner has got, before it takes a new step.
      else if (help.given.length > 0 && state.page !== 'hints') showHelp()
      else if (help.next === undefined) showLesson()
      else withHelp({ kind: help.next.step, check: help.check.id }, showHelp)
    },
    questions: () => say(words.noQuestions),
    ...(view.isMistakeHidden && { experiment: () => say(words.experimentsLater) }),
    ...(state.page === 'end' && { open: () => undefined })
  }
}

/** Chooses the keys for the last row while the sheet shows. */
export const chooseSheetFoot = (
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
  return study.challenge ? [...experiment, end, 'shell', 'hint', 'lesson'] : [...experiment, 'shell', 'page']
}
