import { stopTestbed } from '../../testbed/machines/down.ts'
import { withTestbed } from '../../testbed/machines/session.ts'
import type { CommandHandler } from '../context.ts'
import { run as showStatus } from './status.ts'

/** Runs `quorate down`, which stops the three controllers. */
export const run: CommandHandler<[]> = async (context) => {
  await withTestbed(context.lab, 'beside-drill', context.job, (testbed) => stopTestbed(testbed, context.job))
  return showStatus(context)
}
