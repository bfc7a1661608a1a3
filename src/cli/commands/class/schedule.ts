import { toQuorateError } from '../../../base/errors.ts'
import { ensureSchedule } from '../../../class/backup/scheduler.ts'
import type { OpenClass } from '../../../class/store.ts'
import type { CliContext } from '../../context.ts'
import { explainError } from './common.ts'

/** A class works without the scheduler, and the room says when a copy is too old. So a failure ends no command. */
export const remarkOnSchedule = (context: CliContext, error: unknown): void =>
  context.remark(context.paint('bad', explainError(context, toQuorateError(error, context.home.folder))))

/** Sets up the periodic fetch, and first lists what that changes on this machine. */
export const scheduleFetch = (context: CliContext, open: OpenClass): Promise<void> =>
  ensureSchedule(open, context.lab.program, (changes) => {
    const texts = context.messages.class.schedule
    const lines = changes.map((change) =>
      change.kind === 'cron'
        ? texts.cron(change.line)
        : change.kind === 'timer'
          ? texts.timer(change.file)
          : texts.linger
    )
    if (lines.length > 0) context.remark([texts.heading, ...lines].join('\n  - '))
  }).catch((error: unknown) => remarkOnSchedule(context, error))
