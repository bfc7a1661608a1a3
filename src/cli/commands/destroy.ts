import type { Belonging } from '../../engine/engine.ts'
import { chooseEngine, openEngine } from '../../engine/open.ts'
import { destroy, fetchBelongings } from '../../lab/machines/destroy.ts'
import { removeLostLab, requireLostLab } from '../../lab/machines/lost.ts'
import { isEndOfExam } from '../../lab/snapshots/snapshot-names.ts'
import { runningAttempt } from '../../lab/store/attempts.ts'
import { runningChallenge } from '../../lab/store/challenges.ts'
import { readJournal } from '../../lab/store/journal.ts'
import { readRecord } from '../../lab/store/record.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { confirm } from '../output/confirm.ts'
import { table } from '../output/table.ts'

const list = ({ messages, remark }: CliContext, belongings: readonly Belonging[]): void => {
  remark(messages.cli.destroy.intro)
  for (const line of table(belongings.map(({ kind, name }) => [`  ${messages.engine.belongings[kind]}`, name]))) {
    remark(line)
  }
}

const destroyLost = async (context: CliContext, id: string): Promise<number> => {
  const belongings = await fetchBelongings(context.lab, (await requireLostLab(context.lab, id)).record)
  list(context, belongings)
  if (!(await confirm(context, context.messages.cli.destroy.question))) return 1
  await removeLostLab(context.lab, id, context.job)
  if (context.json) context.printJson({ removed: belongings })
  else context.print(context.messages.backup.lost.removed(id))
  return 0
}

/**
 * `quorate destroy`: lists what belongs to the lab, asks, and removes it. `--all` includes what all labs on this engine
 * share: image, template, package archive, pool and project.
 */
export const run: CommandHandler<[{ all?: boolean; lost?: string }]> = async (context, { all, lost }) => {
  if (lost !== undefined) return destroyLost(context, lost)
  const { messages } = context
  const record = await readRecord(context.home)
  const engine = all
    ? await openEngine(record?.engine ?? (await chooseEngine(context.engine)), context.home)
    : undefined
  const belongings = engine === undefined ? await fetchBelongings(context.lab) : await engine.belongings()
  list(context, belongings)
  const journal = await readJournal(context.home).catch(() => [])
  const exam = runningAttempt(journal)?.exam
  const saved = record?.snapshots.find(({ name }) => isEndOfExam(name))
  if (runningChallenge(journal)) context.remark(context.paint('warning', messages.challenge.destroy))
  else if (exam !== undefined) context.remark(context.paint('warning', messages.exam.destroyInExam(exam)))
  else if (saved !== undefined) context.remark(context.paint('warning', messages.exam.destroySaved(saved.name)))
  if (!(await confirm(context, messages.cli.destroy.question))) return 1
  if (record !== undefined) await destroy(context.lab, context.job)
  if (engine !== undefined) await engine.removeAll(context.job)
  if (context.json) context.printJson({ removed: belongings })
  else context.print(messages.cli.destroy.done)
  return 0
}
