import { serveTestbed } from '../../testbed/host-services/serve.ts'
import type { CommandHandler } from '../context.ts'

/** Runs `quorate serve`, the process of the lab host's services. Quorate starts this process itself. */
export const run: CommandHandler<[]> = async (context) => {
  await serveTestbed(context.lab, context.job.signal)
  return 0
}
