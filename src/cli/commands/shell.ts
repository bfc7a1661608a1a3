import { callError } from '../../errors.ts'
import { withLab } from '../../lab/machines/session.ts'
import { noteActivity } from '../../lab/store/activity.ts'
import { openUnlessGraded } from '../../lab/store/grading.ts'
import { attachShell } from '../../process/terminal.ts'
import type { CommandHandler } from '../context.ts'
import { nodeNamed } from './exec.ts'

/** Output is noted after this many milliseconds, for a terminal UI beside this shell: each note runs its checks. */
const noteAfter = 8000

/** `quorate shell NODE`: opens a login shell as root. */
export const run: CommandHandler<[string]> = async (context, name) => {
  const node = nodeNamed(name, false)
  if (!process.stdin.isTTY || !process.stdout.isTTY) throw callError('needs-terminal', { node })
  return withLab(context.lab, 'to-enter', context.job, async ({ controllers }) => {
    let noting: NodeJS.Timeout | undefined
    const note = (): void => {
      noting = undefined
      void noteActivity(context.home)
    }
    return attachShell(async (size) => {
      const shell = await openUnlessGraded(context.home, () => controllers.openShell(node, size))
      const onOutput: typeof shell.onOutput = (listener) =>
        shell.onOutput((chunk) => {
          if (noting === undefined) noting = setTimeout(note, noteAfter).unref()
          listener(chunk)
        })
      return { ...shell, onOutput }
    }, context.job.signal)
  })
}
