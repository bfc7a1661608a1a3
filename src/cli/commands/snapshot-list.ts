// This command has a file of its own, because the other commands for snapshots load all probes and engines.

import { listWork } from '../../progress/score/work.ts'
import { isUndoPoint, summarizeSnapshots } from '../../progress/snapshots/snapshot-names.ts'
import { findShownContents } from '../../progress/snapshots/timeline.ts'
import { describeWorkspaces } from '../../progress/study/overview.ts'
import { openStudy } from '../../progress/study/study.ts'
import { requireManifest } from '../../testbed/machines/require-manifest.ts'
import { describeContents } from '../../testbed/rollback/question.ts'
import type { CommandHandler } from '../context.ts'
import { formatTable } from '../output/table.ts'

/** Runs `quorate snapshot list`. */
export const run: CommandHandler<[]> = async (context) => {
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
