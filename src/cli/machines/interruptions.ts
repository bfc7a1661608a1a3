import { countMinutes } from '../../base/own-process/sleep.ts'
import { findInterruptedHandIn } from '../../progress/store/hand-in.ts'
import { readRecentSleep, wasRestarted } from '../../testbed/host-services/interruptions.ts'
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
