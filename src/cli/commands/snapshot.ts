import { listWork } from '../../progress/score/work.ts'
import { checkAct, checkNewName, isUndoPoint, type SnapshotAct } from '../../progress/snapshots/snapshot-names.ts'
import { findShownContents, isOfHomework } from '../../progress/snapshots/timeline.ts'
import { isHomeworkId } from '../../progress/store/workspace-id.ts'
import { describeWorkspaces } from '../../progress/study/overview.ts'
import { openStudy } from '../../progress/study/study.ts'
import { findLastLab } from '../../progress/study/workspace.ts'
import { requireManifest } from '../../testbed/machines/session.ts'
import { summarizeSnapshots } from '../../testbed/machines/status.ts'
import { describeContents } from '../../testbed/rollback/question.ts'
import { actOnSnapshot } from '../../testbed/rollback/snapshot-acts.ts'
import { deleteWorkspace, requireParkedWorkspace, withSwitch } from '../../testbed/workspace/switch.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { askAndChange } from '../machines/change.ts'
import { switchForLab } from '../machines/switch.ts'
import { confirm } from '../output/confirm.ts'
import { formatTable } from '../output/table.ts'

/** Runs `quorate snapshot list`. */
export const list: CommandHandler<[]> = async (context) => {
  const { messages, locale, paint } = context
  const manifest = await requireManifest(context.lab)
  const study = await openStudy(context.home, context.courseFolder)
  const { course, timeline } = study
  if (context.json) {
    const withContents = <T extends { readonly name: string }>(summary: T) => {
      const milestone = timeline.milestones.find(({ name }) => name === summary.name)
      const holds = findShownContents(milestone)
      return { ...summary, from: milestone?.holds?.from, holds: holds && listWork(course, holds) }
    }
    const undo = manifest.snapshots
      .filter(isUndoPoint)
      .map(({ name, createdAt, before }) => ({ name, createdAt, before }))
    context.printJson({ snapshots: summarizeSnapshots(manifest).map(withContents), undo: undo.map(withContents) })
    return 0
  }
  const time = new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeStyle: 'short' })
  const rows = timeline.milestones.map((milestone) => [
    milestone.name,
    time.format(new Date(milestone.createdAt)),
    describeContents(course, findShownContents(milestone), messages) +
      (milestone.before ? paint('quiet', ` · ${messages.rollback.before(milestone.before)}`) : '')
  ])
  context.print(rows.length === 0 ? messages.cli.snapshot.none : formatTable(rows).join('\n'))
  for (const line of describeWorkspaces(study, messages)) context.remark(line)
  return 0
}

const act = async (context: CliContext, kind: SnapshotAct['kind'], name: string): Promise<number> => {
  const texts = context.messages.cli.snapshot
  const done = { save: texts.saved, restore: texts.restored, delete: texts.deleted }
  if (kind !== 'restore') await actOnSnapshot(context.lab, { kind, name }, context.job)
  else if ((await askAndChange(context, { kind, name })) === undefined) return 1
  if (context.json) context.printJson({ name })
  else context.print(done[kind](name))
  return 0
}

/** Runs `quorate snapshot save NAME`. */
export const save: CommandHandler<[string]> = async (context, name) => {
  checkNewName(name)
  return act(context, 'save', name)
}

/** Runs `quorate snapshot restore NAME`. If only another homework workspace has the snapshot, it is opened first. */
export const restore: CommandHandler<[string]> = async (context, name) => {
  const study = await openStudy(context.home, context.courseFolder)
  const [owner] = [study.workspace, ...study.workspaces.filter(({ id }) => isHomeworkId(id))].filter(({ timeline }) =>
    timeline.milestones.some(
      (milestone) => milestone.name === name && isOfHomework(milestone) && milestone.role !== 'undo'
    )
  )
  const lab = owner && owner !== study.workspace && study.whole.course.labs.find(({ id }) => id === findLastLab(owner))
  if (lab) await switchForLab(context, study, lab)
  checkAct(await requireManifest(context.lab), { kind: 'restore', name })
  return act(context, 'restore', name)
}

const removeWorkspace = async (context: CliContext, name: string): Promise<number> => {
  const words = context.messages.workspace
  const id = await requireParkedWorkspace(context.lab, name)
  if (!(await confirm(context, words.deleteQuestion(name)))) return 1
  await withSwitch(context.lab, context.job, (open) => deleteWorkspace(open, id))
  if (context.json) context.printJson({ name })
  else context.print(words.deleted(name))
  return 0
}

/** Runs `quorate snapshot delete NAME [--workspace]`. */
export const remove: CommandHandler<[string, { readonly workspace?: boolean }?]> = async (context, name, options) => {
  if (options?.workspace) return removeWorkspace(context, name)
  checkAct(await requireManifest(context.lab), { kind: 'delete', name })
  const { course, timeline } = await openStudy(context.home, context.courseFolder)
  const holds = findShownContents(timeline.milestones.find((milestone) => milestone.name === name))
  if (!context.yes)
    context.remark(context.messages.rollback.contents(describeContents(course, holds, context.messages)))
  if (!(await confirm(context, context.messages.cli.snapshot.deleteQuestion(name)))) return 1
  return act(context, 'delete', name)
}
