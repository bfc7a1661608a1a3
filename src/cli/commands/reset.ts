import { openStudy } from '../../progress/study/study.ts'
import type { CommandHandler } from '../context.ts'
import { goToLabStart } from './goto.ts'

/** Runs `quorate reset [LAB]`, which rolls back to the start of a lab. The default is the lab that was opened last. */
export const run: CommandHandler<[string | undefined]> = async (context, labId) => {
  const study = await openStudy(context.home, context.courseFolder)
  return goToLabStart(context, study, labId ?? study.current.id, 'reset')
}
