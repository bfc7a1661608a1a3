import { openChannelOver } from '../../engines/channel.ts'
import { requireRunningDesk } from '../acts.ts'
import { type ScreenWatch, type Typing, watchScreen } from '../room/screen.ts'
import type { ClassMember } from '../store.ts'
import { atSeat, type ClassWork } from '../work.ts'

/** Watches the screen of a learner for as long as `use` takes. @param notices stand in the last row of that screen */
export const withScreenWatch = (
  work: ClassWork,
  learner: ClassMember,
  notices: Readonly<Record<Typing, string>>,
  use: (watch: ScreenWatch) => Promise<void>
): Promise<void> =>
  atSeat(work, learner.seat, async (seat) => {
    await requireRunningDesk(seat, learner)
    using channel = openChannelOver(await seat.startSession(['sh']))
    await use(watchScreen(channel, notices))
  })
