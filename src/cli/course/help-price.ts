import type { HelpOffer } from '../../testbed/actions/help.ts'
import type { CliContext } from '../context.ts'
import { confirm } from '../output/confirm.ts'

/**
 * Says what some help costs, and records the help. A learner at a terminal is asked first, but a script is not.
 * @returns whether the help may be shown
 */
export const acceptHelp = async (context: CliContext, { price, needsYes, take }: HelpOffer): Promise<boolean> => {
  if (price !== undefined) {
    context.remark(price)
    if ((context.interactive || needsYes) && !(await confirm(context, context.messages.cli.helpQuestion))) return false
  }
  await take()
  return true
}
