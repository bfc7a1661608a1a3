import { changeClass } from '../../../class/open.ts'
import { changeLinks } from '../../../class/use-cases/links.ts'
import type { CommandHandler } from '../../context.ts'
import { toClassCall } from './common.ts'

interface Options {
  readonly room?: boolean
  readonly renew?: boolean
  readonly revoke?: boolean
}

/** Runs `quorate class link [LEARNER…]`, which prints, renews or revokes the links of learners or of the room. */
export const run: CommandHandler<[string[], Options]> = (
  context,
  names,
  { room = false, renew = false, revoke = false }
) =>
  changeClass(toClassCall(context), async (work) => {
    const texts = context.messages.web
    const links = await changeLinks(work, { names, room, renew, revoke })
    if (context.json) context.printJson({ links })
    else
      context.print(links.map(({ student, link }) => `${student ?? texts.room}  ${link ?? texts.revoked}`).join('\n'))
    if (renew) context.remark(texts.renewed)
    return 0
  })
