// The commands of a day of teaching.

import { closeSeat, fetchWork, openSeat } from '../../../class/acts.ts'
import type { SeatOnSite } from '../../../class/seats/seat.ts'
import { type Learner, learnersNamed } from '../../../class/store.ts'
import type { ClassWork } from '../../../class/work.ts'
import { environmentError } from '../../../errors.ts'
import type { Messages } from '../../../i18n/messages.ts'
import type { CommandHandler } from '../../context.ts'
import { changingClass, conclude, eachLearner } from './common.ts'

const forNamed =
  (
    task: (work: ClassWork, seat: SeatOnSite, learner: Learner, texts: Messages['class']) => Promise<string>
  ): CommandHandler<[string[]]> =>
  (context, names) =>
    changingClass(context, async (work) => {
      const results = await eachLearner(context, work, learnersNamed(work.open.record, names), (seat, learner) => {
        if (!learner.seat.isReady) throw environmentError('class-seat-unfinished', {})
        return task(work, seat, learner, context.messages.class)
      })
      return conclude(context, results)
    })

/** `quorate class open [LEARNER…]`: starts desks and controllers. */
export const open = forNamed(async (_work, seat, _learner, texts) => {
  await openSeat(seat)
  return texts.opened
})

/** `quorate class close [LEARNER…]`: fetches the work, and stops everything. */
export const close = forNamed(async (work, seat, learner, texts) => {
  await closeSeat(work, seat, learner)
  return texts.closed
})

/** `quorate class fetch [LEARNER…]`: copies the learners' progress to this machine. */
export const fetch = forNamed(async (work, seat, learner, texts) =>
  (await fetchWork(work, seat, learner)) ? texts.fetched : texts.nothingNew
)
