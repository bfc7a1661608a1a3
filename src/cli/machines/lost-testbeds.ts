// This module adopts a testbed whose home is gone, or offers to adopt it.

import { callError, environmentError } from '../../base/errors.ts'
import { stripControl } from '../../base/text/control.ts'
import { performImport, previewImport } from '../../grading/backup/import.ts'
import { hashPreviousLine, readAllLines } from '../../progress/journal/journal.ts'
import { ensureLearner, writeLearner } from '../../progress/store/learner.ts'
import { readManifest, type TestbedManifest } from '../../progress/store/manifest.ts'
import { getHomeFileName, type ProgressFiles } from '../../progress/store/progress-files.ts'
import { findNote, type LostTestbed, recoverManifest, requireLostTestbed } from '../../testbed/machines/lost.ts'
import { describeLostTestbed } from '../../testbed/machines/lost-text.ts'
import { run as destroy } from '../commands/destroy.ts'
import type { CliContext } from '../context.ts'
import { askLine, confirm } from '../output/confirm.ts'
import { sayWrapped } from '../output/say.ts'

/** Builds the progress that is known about controllers without their home. */
const progressOf = ({ id, createdAt: at, engine, prefix }: TestbedManifest, seed: string): ProgressFiles => ({
  [getHomeFileName('learner')]: JSON.stringify({ version: 1, seed }),
  [getHomeFileName('journal')]:
    `${JSON.stringify({ at, previous: hashPreviousLine(undefined), event: 'lab-created', id, engine, prefix })}\n`
})

/** Gives a home the seed of its own controllers again, and a journal without damaged lines. */
const mendProgress = async ({ home, lab }: CliContext, manifest: TestbedManifest): Promise<void> => {
  const [learner, lines] = await Promise.allSettled([ensureLearner(home), readAllLines(home)])
  if (learner.status === 'fulfilled' && lines.status === 'fulfilled') return
  const seed = learner.status === 'fulfilled' ? learner.value.seed : (await findNote(lab, manifest))?.seed
  if (seed === undefined) throw environmentError('progress-lost', { path: home.learner, lab: undefined })
  await writeLearner(home, { version: 1, seed })
  if (lines.status === 'rejected') await performImport(home, await previewImport(home, progressOf(manifest, seed)))
}

/** Imports the values and the manifest of a lost testbed. @returns false if the learner declines */
export const adoptTestbed = async (context: CliContext, id: string): Promise<boolean> => {
  const { home } = context
  const words = context.messages.backup
  const own = await readManifest(home)
  if (own?.id === id) {
    await mendProgress(context, own)
    return true
  }
  const lost = await requireLostTestbed(context.lab, id)
  if (own !== undefined) throw callError('adopt-has-lab', { id })
  const manifest = await recoverManifest(context.lab, lost)
  const plan = await previewImport(home, progressOf(manifest, lost.seed))
  if (plan.kind === 'replaces' && !(await confirm(context, words.lost.replaces))) return false
  const kept = await performImport(home, plan, { [getHomeFileName('manifest')]: JSON.stringify(manifest) })
  sayWrapped(context, words.lost.adopted(id), ...(plan.kind === 'joins' ? [] : [words.lost.withoutProgress]))
  if (kept && plan.kind === 'replaces') context.remark(words.kept(stripControl(kept)))
  return true
}

/** Asks what to do with each lost testbed, before a new testbed is made. @returns whether to go on */
export const offerLostTestbeds = async (context: CliContext, labs: readonly LostTestbed[]): Promise<boolean> => {
  const { messages } = context
  for (const lab of labs) {
    const { message, fix } = describeLostTestbed(lab, messages)
    sayWrapped(context, message)
    const answer = (await askLine(context, `${messages.backup.lost.question} `)).trim().toLowerCase()
    if (answer === 'a') return adoptTestbed(context, lab.manifest.id)
    if (answer === 'r') {
      // Standard output belongs to `up`.
      if ((await destroy({ ...context, json: false, print: context.remark }, { lost: lab.manifest.id })) !== 0)
        return false
    } else if (answer !== 'l') {
      context.remark(fix)
      return false
    }
  }
  return true
}
