import { callError } from '../../../base/errors.ts'
import { requireNamedLearners } from '../../../class/store.ts'
import { getRoomOwner, makeLink } from '../../../class/web/links.ts'
import { readWebSettings } from '../../../class/web/logins.ts'
import type { CommandHandler } from '../../context.ts'
import { changeClass } from './common.ts'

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
  changeClass(context, async ({ open }) => {
    const texts = context.messages.web
    if (room === names.length > 0) throw callError('web-whose-link', {})
    const origin = (await readWebSettings(open.home))?.origin
    if (origin === undefined && !revoke) throw callError('web-never-served', {})
    const learners = room ? [] : requireNamedLearners(open.register, names)
    const change = ({ renewals, isRevoked } = { renewals: 0, isRevoked: false }) => ({
      renewals: renewals + Number(renew),
      isRevoked: revoke || (isRevoked && !renew)
    })
    if (room) await open.change({ roomLink: change(open.register.roomLink) })
    for (const learner of learners) await open.changeLearner(learner, ({ link }) => ({ link: change(link) }))
    const { register } = open
    const owners = room ? [{ ...getRoomOwner(register), student: undefined }] : requireNamedLearners(register, names)
    const links = owners.map((owner) => ({
      student: owner.student,
      link: makeLink(origin ?? '', register, owner) ?? null
    }))
    if (context.json) context.printJson({ links })
    else
      context.print(links.map(({ student, link }) => `${student ?? texts.room}  ${link ?? texts.revoked}`).join('\n'))
    if (renew) context.remark(texts.renewed)
    return 0
  })
