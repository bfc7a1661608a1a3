import type { CommandHandler } from '../context.ts'
import { askAndChange } from '../machines/change.ts'
import { parseNodeName } from './exec.ts'

/** Runs `quorate rebuild NODE`, which asks, saves a snapshot, and replaces one controller with a new controller. */
export const run: CommandHandler<[string]> = async (context, name) => {
  const texts = context.messages.cli.rebuild
  const node = parseNodeName(name, false)
  const result = await askAndChange(context, { kind: 'rebuild', node })
  if (result === undefined) return 1
  if (context.json) context.printJson({ node, snapshot: result.saved })
  else context.print(texts.done({ node, snapshot: result.saved }))
  return 0
}
