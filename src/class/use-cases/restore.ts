// The instructor rolls a learner back. The desk does the work, so the journal and the undo point are the learner's own.

import * as z from 'zod'
import { callError, environmentError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { stripControl } from '../../base/text/control.ts'
import { quoteShellWord } from '../../base/text/shell-word.ts'
import type { Locale } from '../../i18n/locales.ts'
import { findSnapshot, untouched } from '../../progress/snapshots/snapshot-names.ts'
import { isOfHomework } from '../../progress/snapshots/timeline.ts'
import { refuseDuringDrill } from '../../progress/store/drill.ts'
import { openStudy } from '../../progress/study/study.ts'
import { requireManifest } from '../../testbed/machines/require-manifest.ts'
import type { TestbedContext } from '../../testbed/machines/session.ts'
import { performChange, previewChange } from '../../testbed/rollback/change.ts'
import { requireRunningDesk } from '../acts.ts'
import { waitUntilSaved } from '../exam/attempt.ts'
import type { CallWork } from '../open.ts'
import { sendMessage } from '../seats/briefing.ts'
import type { ClassMember } from '../store.ts'
import { atSeat } from '../work.ts'

/** Plans a rollback in a desk, and performs it if it is confirmed. The default is the learner's newest snapshot. */
export const restoreInDesk = async (lab: TestbedContext, named: string | undefined, isConfirmed: boolean, job: Job) => {
  const { home, courseFolder } = lab
  // A restore during a drill saves no undo point.
  await refuseDuringDrill(home)
  const { course, timeline } = await openStudy(home, courseFolder)
  const own = timeline.milestones.filter(isOfHomework)
  const name = named ?? own.findLast(({ role }) => role !== 'undo')?.name ?? untouched
  findSnapshot(await requireManifest(lab), name)
  const plan = await previewChange(lab, { kind: 'restore', name }, job)
  if (isConfirmed)
    await performChange(lab, plan, job, { onSolve: () => undefined, onUnsaved: (reason) => Promise.reject(reason) })
  return { name, course, snapshots: own, plan }
}

const text = z.string().transform((said) => stripControl(said).replaceAll('\n', ' ').slice(0, 500))

const previewSchema = z.object({
  name: text,
  snapshots: z.array(z.array(text).max(3)).max(100),
  lines: z.array(text).max(100)
})
/** The desk describes the learner's snapshots, and the effects of the rollback. */
export type RestorePreview = z.infer<typeof previewSchema>

const answerSchema = z.union([previewSchema, z.object({ error: z.object({ code: text, message: text }) })])

const parseAnswer = (printed: string): z.infer<typeof answerSchema> | undefined => {
  try {
    return answerSchema.parse(JSON.parse(printed))
  } catch {
    return undefined
  }
}

export interface RestoreRequest {
  readonly snapshot: string | undefined
  /** The desk answers in this language. */
  readonly locale: Locale
  readonly confirm: (preview: RestorePreview) => Promise<boolean>
  /** This function gives the text that the learner reads. */
  readonly announce: (snapshot: string) => string
}

/** @returns the name of the restored snapshot, or undefined if the instructor declines */
export const restoreLearner = (
  work: CallWork,
  learner: ClassMember,
  request: RestoreRequest
): Promise<string | undefined> =>
  atSeat(work, learner.seat, async (seat) => {
    await requireRunningDesk(seat, learner)
    await waitUntilSaved(work.home, learner, work.job.signal)
    const askDesk = async (name: string | undefined, ...options: readonly string[]): Promise<RestorePreview> => {
      const words = [
        'quorate',
        '--json',
        '--lang',
        request.locale,
        ...options,
        'class',
        'restore-here',
        ...(name ? ['--', name] : [])
      ]
      const answer = parseAnswer(await seat.run(`${words.map(quoteShellWord).join(' ')} || true`, { seconds: 1800 }))
      if (answer !== undefined && 'name' in answer) return answer
      if (answer?.error.code === 'snapshot-unknown')
        throw callError('class-snapshot-unknown', {
          name: quoteShellWord(learner.student),
          detail: answer.error.message
        })
      throw environmentError('class-restore-failed', {
        name: quoteShellWord(learner.student),
        detail: answer?.error.message ?? ''
      })
    }
    const preview = await askDesk(request.snapshot)
    if (!(await request.confirm(preview))) return undefined
    // The message is sent first, because the restore ends the learner's shells.
    await sendMessage(work.open, seat, learner, request.announce(preview.name))
    work.job.report({ step: 'restore-snapshot' })
    await askDesk(preview.name, '--yes')
    return preview.name
  })
