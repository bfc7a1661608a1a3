import { callError } from '../../base/errors.ts'
import { dismissRemarks, readRemarks } from '../../progress/store/remarks.ts'
import type { CommandHandler } from '../context.ts'

/** Runs `quorate dismiss ID…`, which hides remarks on a passed lab until the remarked settings change. */
export const run: CommandHandler<[string[]]> = async (context, ids) => {
  const known = Object.values(await readRemarks(context.home)).flatMap(({ remarks }) => remarks.map(({ id }) => id))
  const unknown = ids.find((id) => !known.includes(id))
  if (unknown !== undefined) throw callError('remark-unknown', { id: unknown.slice(0, 80) })
  await dismissRemarks(context.home, ids)
  if (context.json) context.printJson({ dismissed: ids })
  else context.print(context.messages.remarks.dismissed(ids.length))
  return 0
}
