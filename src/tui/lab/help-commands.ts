import { type HelpOffer, offerHint } from '../../testbed/actions/help.ts'
import type { Ui } from '../frame/ui.ts'
import type { Confirmation } from '../frame/useConfirmation.ts'
import type { LabModel } from './useLabModel.ts'

/** Takes some help, after a yes if it has a price. */
export const askForHelp = (ui: Ui, { ask }: Confirmation, offer: () => Promise<HelpOffer>, show?: () => void): void => {
  const { cli, tui } = ui.language.messages
  offer().then(({ price, take }) => {
    const takeAndShow = (): void => void take().then(show).then(ui.refreshProgress, ui.sayProblem)
    if (price === undefined) takeAndShow()
    else ask(cli.sentences([price, tui.hints.confirm]), takeAndShow)
  }, ui.sayProblem)
}

/** Takes the next hint of the task, if the task has another hint. */
export const askForHint = ({ lab, task, hintsGiven }: LabModel, ui: Ui, confirmation: Confirmation): void => {
  if (task === undefined || hintsGiven >= task.hints.length) return
  const hint = { lab, task: task.id, rung: hintsGiven + 1 }
  askForHelp(ui, confirmation, () => offerHint(ui.home, ui.study, hint, ui.language.messages))
}
