import { withClass } from '../../../class/open.ts'
import { type RestorePreview, restoreInDesk, restoreLearner } from '../../../class/use-cases/restore.ts'
import { requireLearner } from '../../../class/work.ts'
import { plainMoment } from '../../../i18n/moment.ts'
import { describeChange, describeContents } from '../../../testbed/rollback/question.ts'
import type { CommandHandler } from '../../context.ts'
import { confirm } from '../../output/confirm.ts'
import { formatTable } from '../../output/table.ts'
import { toClassCall } from './common.ts'

/** Runs `quorate class restore-here [SNAPSHOT]` in a desk. It describes the rollback, and performs it with `--yes`. */
export const inDesk: CommandHandler<[string | undefined]> = async (context, named) => {
  const { name, course, snapshots, plan } = await restoreInDesk(context.lab, named, context.yes, context.job)
  const rows = snapshots.map((snapshot) => [
    snapshot.name,
    plainMoment(snapshot.createdAt),
    describeContents(course, snapshot.holds, context.messages)
  ])
  context.printJson({ name, snapshots: rows, lines: describeChange(plan, context).lines })
  return 0
}

/** Runs `quorate class restore LEARNER [SNAPSHOT]`. The default is the learner's newest snapshot. */
export const run: CommandHandler<[string, string | undefined]> = (context, learnerName, snapshot) =>
  withClass(toClassCall(context), async (work) => {
    const learner = requireLearner(work, learnerName)
    const texts = context.messages.class.restore
    const confirmPreview = ({ name, snapshots, lines }: RestorePreview): Promise<boolean> => {
      const list =
        snapshot === undefined
          ? [texts.snapshots(learner.student), ...formatTable(snapshots).map((row) => `  ${row}`)]
          : []
      context.remark([...list, texts.effects(learner.student), ...lines.map((line) => `  ${line}`)].join('\n'))
      return confirm(context, texts.question(name))
    }
    const request = { snapshot, locale: context.locale, confirm: confirmPreview, announce: texts.told }
    const name = await restoreLearner(work, learner, request)
    if (name === undefined) return 1
    if (context.json) context.printJson({ student: learner.student, name })
    else context.print(texts.done({ student: learner.student, name }))
    return 0
  })
