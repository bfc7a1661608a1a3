import { readRecentSleep, wasRestarted } from '../../lab/host-services/interruptions.ts'
import { findInterruptedHandIn } from '../../lab/store/hand-in.ts'
import { countMinutes } from '../../runtime/sleep.ts'
import type { CliContext } from '../context.ts'

/** Remarks on a restart or a sleep of this machine, which may explain the output of the command. */
export const remarkOnInterruption = async ({ home, messages, remark }: CliContext): Promise<void> => {
  const sleep = await readRecentSleep(home)
  if (await wasRestarted(home)) remark(messages.lab.notStartedAgain)
  else if (sleep !== undefined) remark(messages.lab.slept(countMinutes(sleep)))
}

/** A learner must not take an earlier file for the result of a hand-in that was interrupted. */
export const remarkOnHandIn = async ({ home, messages, remark, paint }: CliContext): Promise<void> => {
  const handIn = await findInterruptedHandIn(home)
  if (handIn === undefined) return
  remark(paint('warning', messages.handIn.interrupted([...handIn.labs, '--resume'])))
}
