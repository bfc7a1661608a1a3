import { existsSync } from 'node:fs'
import { writeOut } from '../../../base/files/out-file.ts'
import { isCopyTooOld } from '../../../class/backup/fetch.ts'
import { formatAge } from '../../../class/room/rows.ts'
import { makeLink, writeLogins } from '../../../class/web/links.ts'
import { getWebFiles, readWebSettings } from '../../../class/web/logins.ts'
import { toCsv } from '../../../grading/table/csv.ts'
import type { CommandHandler } from '../../context.ts'
import { formatTable } from '../../output/table.ts'
import { withClass } from './common.ts'
import { renderSlips } from './slips.ts'
import { listCopyWarnings } from './warnings.ts'

/** Runs `quorate class list`, which shows the logins. Passwords and links go only into `--out` and `--slips`. */
export const run: CommandHandler<[{ readonly out?: string; readonly slips?: string }]> = (context, { out, slips }) =>
  withClass(context, async ({ open: { register } }) => {
    const texts = context.messages.class.list
    const origin = (await readWebSettings(context.home))?.origin
    // A class of an earlier release has no such file yet.
    if (origin !== undefined && !existsSync(getWebFiles(context.home).logins)) await writeLogins(context.home, register)
    const rows = register.learners.map((learner) => {
      const { student, name = '', email = '', seed, password, seat, fetchedAt, gradedAt } = learner
      const link = (origin && makeLink(origin, register, learner)) ?? ''
      const { host, port, member, hostKey = '', isReady } = seat
      const shown = {
        student,
        name,
        ssh: `ssh -p ${port} root@${host}`,
        host,
        port,
        member,
        hostKey,
        isReady,
        fetchedAt,
        isCopyTooOld: isCopyTooOld(learner, Date.now()),
        gradedAt
      }
      return {
        shown,
        slip: { ...shown, password, link },
        line: [student, name, shown.ssh, password, hostKey, seed, email, link]
      }
    })
    if (out !== undefined) {
      const header = ['student', 'name', 'ssh', 'password', 'host key', 'seed', 'email', 'link']
      await writeOut(
        out,
        toCsv(
          header,
          rows.map(({ line }) => line)
        )
      )
    }
    if (slips !== undefined)
      await writeOut(
        slips,
        renderSlips(
          rows.map(({ slip }) => slip),
          context
        )
      )
    if (context.json) context.printJson({ learners: rows.map(({ shown }) => shown) })
    else {
      const lines = register.learners.map((learner, index) => {
        const { student, name = '', seat, fetchedAt, isCopyFinal = false } = learner
        const { ssh = '', isCopyTooOld: isTooOld = false } = rows[index]?.shown ?? {}
        const age = seat.isReady && fetchedAt && formatAge(fetchedAt, Date.now(), context.messages)
        return [student, name, ssh, age ? texts.copy({ age, isTooOld, isFinal: isCopyFinal }) : texts.unfinished]
      })
      context.print(formatTable([texts.columns, ...lines]).join('\n'))
      for (const warning of listCopyWarnings(context, register)) context.remark(context.paint('bad', warning))
      if (out !== undefined) context.remark(texts.written(out))
      if (slips !== undefined) context.remark(context.messages.site.slips.written(slips))
      if ((out ?? slips) === undefined) context.remark(texts.passwords)
    }
    return 0
  })
