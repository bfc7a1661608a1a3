import { checkAct, checkNewName, type SnapshotAct } from '../../progress/snapshots/snapshot-names.ts'
import { findShownContents, isOfHomework } from '../../progress/snapshots/timeline.ts'
import { isHomeworkId } from '../../progress/store/workspace-id.ts'
import { openStudy } from '../../progress/study/study.ts'
import { findLastLab } from '../../progress/study/workspace.ts'
import { requireManifest } from '../../testbed/machines/require-manifest.ts'
import { describeContents } from '../../testbed/rollback/question.ts'
import { actOnSnapshot } from '../../testbed/rollback/snapshot-acts.ts'
import { deleteWorkspace, requireParkedWorkspace, withSwitch } from '../../testbed/workspace/switch.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { askAndChange } from '../machines/change.ts'
import { switchForLab } from '../machines/switch.ts'
import { confirm } from '../output/confirm.ts'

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
