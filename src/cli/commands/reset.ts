import { openStudy } from '../../lab/study/study.ts'
import type { CommandHandler } from '../context.ts'
import { goToLabStart } from './goto.ts'

/** `quorate reset [LAB]`: rolls the controllers back to where a lab started; without a name, the lab opened last. */
export const run: CommandHandler<[string | undefined]> = async (context, labId) => {
  const study = await openStudy(context.home, context.courseFolder)
  return goToLabStart(context, study, labId ?? study.current.id, 'reset')
}
