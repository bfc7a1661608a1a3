import type { Belonging } from '../../engines/engine.ts'
import { chooseEngine, openEngine } from '../../engines/open.ts'
import { findRunningAttempt } from '../../progress/journal/attempts.ts'
import { readAllLines } from '../../progress/journal/journal.ts'
import { listWorkspaces, readManifest } from '../../progress/store/manifest.ts'
import { courseWorkspace } from '../../progress/store/workspace-id.ts'
import { destroyTestbed, fetchBelongings } from '../../testbed/machines/destroy.ts'
import { removeLostTestbed, requireLostTestbed } from '../../testbed/machines/lost.ts'
import { nameWorkspace } from '../../testbed/snapshots/room.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { confirm } from '../output/confirm.ts'
import { formatTable } from '../output/table.ts'

const list = ({ messages, remark }: CliContext, belongings: readonly Belonging[]): void => {
  remark(messages.cli.destroy.intro)
  for (const line of formatTable(belongings.map(({ kind, name }) => [`  ${messages.engine.belongings[kind]}`, name]))) {
    remark(line)
  }
}

const destroyLost = async (context: CliContext, id: string): Promise<number> => {
  const belongings = await fetchBelongings(context.lab, (await requireLostTestbed(context.lab, id)).manifest)
  list(context, belongings)
  if (!(await confirm(context, context.messages.cli.destroy.question))) return 1
  await removeLostTestbed(context.lab, id, context.job)
  if (context.json) context.printJson({ removed: belongings })
  else context.print(context.messages.backup.lost.removed(id))
  return 0
}

/**
 * Runs `quorate destroy`, which lists the parts of the testbed, asks, and removes them. `--all` includes the
 * parts that all testbeds on this engine share: image, template, package archive, pool and project.
 */
export const run: CommandHandler<[{ all?: boolean; lost?: string }]> = async (context, { all, lost }) => {
  if (lost !== undefined) return destroyLost(context, lost)
  const { messages } = context
  const manifest = await readManifest(context.home)
  const engine = all
    ? await openEngine(manifest?.engine ?? (await chooseEngine(context.engine)), context.home)
    : undefined
  const belongings = engine === undefined ? await fetchBelongings(context.lab) : await engine.belongings()
  list(context, belongings)
  const journal = await readAllLines(context.home).catch(() => [])
  const exam = findRunningAttempt(journal)?.exam
  const others = (manifest ? listWorkspaces(manifest) : []).flatMap(({ id }) =>
    id === courseWorkspace ? [] : nameWorkspace(id, journal)
  )
  if (exam !== undefined) context.remark(context.paint('warning', messages.exam.destroyInExam(exam)))
  else if (others.length > 0) context.remark(context.paint('warning', messages.workspace.destroy(others)))
  if (!(await confirm(context, messages.cli.destroy.question))) return 1
  if (manifest !== undefined) await destroyTestbed(context.lab, context.job)
  if (engine !== undefined) await engine.removeAll(context.job)
  if (context.json) context.printJson({ removed: belongings })
  else context.print(messages.cli.destroy.done)
  return 0
}
