import { serveLab } from '../../lab/host-services/serve.ts'
import type { CommandHandler } from '../context.ts'

/** `quorate serve`: runs the lab host's services. Quorate starts this process itself. */
export const run: CommandHandler<[]> = async (context) => {
  await serveLab(context.lab, context.job.signal)
  return 0
}
