import { chooseEngine } from '../../engine/open.ts'
import { noticeText } from '../../lab/machines/notice-text.ts'
import { up } from '../../lab/machines/up.ts'
import { type Release, releaseOf } from '../../release.ts'
import type { MachineSize } from '../../topology.ts'
import type { CommandHandler } from '../context.ts'
import { run as showStatus } from './status.ts'

/** `quorate up`: creates or starts the three controllers, and shows their status. */
export const run: CommandHandler<
  [{ prefix?: string; size?: MachineSize; release?: `${Release}`; seed?: string; box?: string }]
> = async (context, { release, ...others }) => {
  const options = release === undefined ? others : { ...others, release: releaseOf(release) }
  const asked = context.engine ?? (options.box === undefined ? undefined : 'vagrant')
  const notices = await up(context.lab, () => chooseEngine(asked), options, context.job)
  for (const notice of notices) context.remark(noticeText(notice, context.messages))
  return showStatus(context)
}
