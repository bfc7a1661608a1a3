import { environmentError } from '../../../base/errors.ts'
import { stripControl } from '../../../base/text/control.ts'
import { withClass } from '../../../class/open.ts'
import type { ClassMember } from '../../../class/store.ts'
import { withScreenWatch } from '../../../class/use-cases/watch.ts'
import { type ClassWork, requireLearner } from '../../../class/work.ts'
import type { CliContext } from '../../context.ts'
import { canShowUi } from '../learn.ts'
import { toClassCall } from './common.ts'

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
  withScreenWatch(work, learner, context.messages.class.watch.notices(watcher), async (watch) => {
    const { messages, paint, job } = context
    const { student } = learner
    if (canShowUi(context)) {
      const { openWatchView } = await import('../../../tui/class/watch-view.ts')
      if (await openWatchView({ watch, student, messages, paint, signal: job.signal })) return
      throw environmentError('class-no-screen', { name: student, why: 'silent' })
    }
    // The notice stays until it ends by itself, so that the learner can read it.
    const screen = await watch.read()
    if (screen === 'outdated') throw environmentError('class-desk-outdated', {})
    if (typeof screen === 'string') throw environmentError('class-no-screen', { name: student, why: screen })
    const rows = screen.untrustedText.split('\n').map((row) => stripControl(row).trimEnd())
    if (context.json) context.printJson({ student, rows })
    else context.print(rows.join('\n').trimEnd())
  })

/** Runs `quorate class watch LEARNER`, which shows the learner's terminal as it is now. */
export const watchAs = (context: CliContext, name: string, watcher: string): Promise<number> =>
  withClass(toClassCall(context), async (work) => {
    await watchLearner(context, work, requireLearner(work, name), watcher)
    return 0
  })

export const run = (context: CliContext, name: string): Promise<number> =>
  watchAs(context, name, context.messages.class.watch.instructor)
