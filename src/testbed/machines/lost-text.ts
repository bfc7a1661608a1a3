import type { ErrorText } from '../../base/errors.ts'
import { stripControl } from '../../base/text/control.ts'
import type { Messages } from '../../i18n/messages.ts'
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
