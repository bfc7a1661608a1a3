import type { HelpKind } from '../../course/challenge/kinds.ts'
import { describePrice, findHelpPrice, takeHint } from '../../lab/actions/help.ts'
import type { Ui } from '../frame/ui.ts'
import type { Confirmation } from '../frame/useConfirmation.ts'
import type { LabModel } from './useLabModel.ts'

/** Takes some help, after a yes if it has a price. */
export const askForHelp = (
  { lab }: LabModel,
  ui: Ui,
  { ask }: Confirmation,
  kind: HelpKind,
  take: () => Promise<unknown>
): void => {
  const { messages } = ui.language
  const takeAndRefresh = (): void => void take().then(ui.refreshProgress, ui.sayProblem)
  try {
    const price = findHelpPrice(ui.study, lab, kind)
    if (price === undefined) takeAndRefresh()
    else ask(messages.cli.sentences([describePrice(price, messages), messages.tui.hints.confirm]), takeAndRefresh)
  } catch (error) {
    ui.sayProblem(error)
  }
}

/** Takes the next hint of the task, if it has one. */
export const askForHint = (model: LabModel, ui: Ui, confirmation: Confirmation, show?: () => void): void => {
  const { lab, task, hintsGiven } = model
  if (task !== undefined && hintsGiven < task.hints.length)
    askForHelp(model, ui, confirmation, 'hint', () =>
      takeHint(ui.home, ui.study, lab, task.id, hintsGiven + 1).then(show)
    )
}
