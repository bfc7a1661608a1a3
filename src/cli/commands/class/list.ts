import { writeOut } from '../../../base/files/out-file.ts'
import { isCopyTooOld } from '../../../class/backup/fetch.ts'
import { withClass } from '../../../class/open.ts'
import { formatAge } from '../../../class/room/rows.ts'
import { listCopyWarnings } from '../../../class/room/warnings.ts'
import { type LearnerLogin, listLogins } from '../../../class/use-cases/logins.ts'
import { toCsv } from '../../../grading/table/csv.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { formatTable } from '../../output/table.ts'
import { toClassCall } from './common.ts'
import { renderSlips, type Slip } from './slips.ts'
import { describeWarning } from './warnings.ts'

/** The description has no password and no link. */
const describeLogin = ({ learner, ssh }: LearnerLogin) => {
  const { student, name = '', seat, fetchedAt, gradedAt } = learner
  const { host, port, member, hostKey = '', isReady } = seat
  const isTooOld = isCopyTooOld(learner, Date.now())
  return { student, name, ssh, host, port, member, hostKey, isReady, fetchedAt, isCopyTooOld: isTooOld, gradedAt }
}

const formatCsv = (logins: readonly LearnerLogin[]): string =>
  toCsv(
    ['student', 'name', 'ssh', 'password', 'host key', 'seed', 'email', 'link'],
    logins.map(({ learner, ssh, link }) => {
      const { student, name = '', password, seat, seed, email = '' } = learner
      return [student, name, ssh, password, seat.hostKey ?? '', seed, email, link]
    })
  )

const toSlip = (login: LearnerLogin): Slip => ({
  ...describeLogin(login),
  password: login.learner.password,
  link: login.link
})

const formatLogins = ({ messages }: CliContext, logins: readonly LearnerLogin[]): string => {
  const texts = messages.class.list
  const rows = logins.map(({ learner, ssh }) => {
    const { student, name = '', seat, fetchedAt, isCopyFinal: isFinal = false } = learner
    const isTooOld = isCopyTooOld(learner, Date.now())
    const age = seat.isReady && fetchedAt && formatAge(fetchedAt, Date.now(), messages)
    return [student, name, ssh, age ? texts.copy({ age, isTooOld, isFinal }) : texts.unfinished]
  })
  return formatTable([texts.columns, ...rows]).join('\n')
}

/** Runs `quorate class list`, which shows the logins. Passwords and links go only into `--out` and `--slips`. */
export const run: CommandHandler<[{ readonly out?: string; readonly slips?: string }]> = (context, { out, slips }) =>
  withClass(toClassCall(context), async ({ open }) => {
    const texts = context.messages.class.list
    const logins = await listLogins(open)
    if (out !== undefined) await writeOut(out, formatCsv(logins))
    if (slips !== undefined) await writeOut(slips, renderSlips(logins.map(toSlip), context))
    if (context.json) context.printJson({ learners: logins.map(describeLogin) })
    else {
      context.print(formatLogins(context, logins))
      for (const warning of listCopyWarnings(open))
        context.remark(context.paint('bad', describeWarning(context, warning)))
      if (out !== undefined) context.remark(texts.written(out))
      if (slips !== undefined) context.remark(context.messages.site.slips.written(slips))
      if ((out ?? slips) === undefined) context.remark(texts.passwords)
    }
    return 0
  })
