import { describeResult } from '../../testbed/rollback/question.ts'
import type { CommandHandler } from '../context.ts'
import { askAndChange } from '../machines/change.ts'

/** Runs `quorate undo`, which brings back the state that the last rollback, solution or rebuild has replaced. */
export const run: CommandHandler<[]> = async (context) => {
  const result = await askAndChange(context, { kind: 'undo' })
  if (result === undefined) return 1
  if (context.json) context.printJson({ undone: result.plan.base?.before, snapshot: result.saved })
  else context.print(describeResult(result.plan, context.messages))
  return 0
}
