import type { ErrorText } from '../../common/errors.ts'
import type { Messages } from '../../i18n/messages.ts'
import { stripControl } from '../../text/control.ts'
import type { LostTestbed } from './lost.ts'

/** Returns the part of a lost testbed that is shown. */
export const summarizeLostTestbed = ({ home, manifest: { id, prefix, createdAt } }: LostTestbed) => ({
  id,
  prefix: stripControl(prefix),
  createdAt,
  home: stripControl(home)
})

export const describeLostTestbed = (lab: LostTestbed, { backup }: Messages): ErrorText =>
  backup.lost.found(summarizeLostTestbed(lab))
