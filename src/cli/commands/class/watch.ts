import { environmentError } from '../../../base/errors.ts'
import { stripControl } from '../../../base/text/control.ts'
import { watchScreen } from '../../../class/room/screen.ts'
import type { ClassMember } from '../../../class/store.ts'
import { atSeat, type ClassWork } from '../../../class/work.ts'
import { openChannelOver } from '../../../engines/channel.ts'
import type { CliContext } from '../../context.ts'
import { canShowUi } from '../learn.ts'
import { requireLearner, withClass } from './common.ts'

/**
 * Shows the screen of a learner. Without a terminal, the screen is printed once as plain text.
 * @param watcher the name that the learner reads
 */
export const watchLearner = (
  context: CliContext,
  work: ClassWork,
  learner: ClassMember,
  watcher: string
): Promise<void> =>
  atSeat(work, learner.seat, async (seat) => {
    const { messages, paint, job } = context
    const { student } = learner
    if ((await seat.deskState()) !== 'running') throw environmentError('class-desk-stopped', { name: student })
    const channel = openChannelOver(await seat.startSession(['sh']))
    const watch = watchScreen(channel, messages.class.watch.notices(watcher))
    try {
      if (canShowUi(context)) {
        const { openWatchView } = await import('../../../tui/class/watch-view.ts')
        if (await openWatchView({ watch, student, messages, paint, signal: job.signal })) return
        throw environmentError('class-no-screen', { name: student, why: 'silent' })
      }
      // The notice stays until it ends by itself, so that the learner can read it.
      const screen = await watch.read()
      if (typeof screen === 'string') throw environmentError('class-no-screen', { name: student, why: screen })
      const rows = screen.untrustedText.split('\n').map((row) => stripControl(row).trimEnd())
      if (context.json) context.printJson({ student, rows })
      else context.print(rows.join('\n').trimEnd())
    } finally {
      channel[Symbol.dispose]()
    }
  })

/** Runs `quorate class watch LEARNER`, which shows the learner's terminal as it is now. */
export const watchAs = (context: CliContext, name: string, watcher: string): Promise<number> =>
  withClass(context, async (work) => {
    await watchLearner(context, work, requireLearner(work, name), watcher)
    return 0
  })

export const run = (context: CliContext, name: string): Promise<number> =>
  watchAs(context, name, context.messages.class.watch.instructor)
