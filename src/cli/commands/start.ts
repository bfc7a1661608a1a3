import type { CommandHandler } from '../context.ts'
import { run as doctor } from './doctor.ts'
import { canShowUi, showUi } from './learn.ts'
import { run as up } from './up.ts'

/**
 * Runs `npm start`, which opens the UI. The UI asks and then sets everything up.
 * Without a terminal, the command sets up without asking, and prints the status and the next command.
 */
export const run: CommandHandler<[]> = async (context) => {
  if (canShowUi(context)) return showUi(context, { beginsWithSetup: true })
  const agreed = { ...context, yes: true }
  const checked = await doctor(agreed, { fix: true })
  if (checked !== 0) return checked
  const started = await up(agreed, {})
  if (started !== 0) return started
  context.print(context.messages.cli.start.next)
  return 0
}
