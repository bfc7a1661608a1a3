import { runRecorder } from '../../../testbed/drills/recorder.ts'
import type { CommandHandler } from '../../context.ts'

/** Runs `quorate drill-recorder`, the client of a drill. Quorate starts this process itself. */
export const run: CommandHandler<[]> = async (context) => {
  await runRecorder(context.lab, context.job.signal)
  return 0
}
