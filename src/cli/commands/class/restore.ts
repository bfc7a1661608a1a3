// The instructor rolls a learner back. The desk does the work, so the journal and the undo point are the learner's own.

import * as z from 'zod'
import { callError, environmentError } from '../../../base/errors.ts'
import { stripControl } from '../../../base/text/control.ts'
import { quoteShellWord } from '../../../base/text/shell-word.ts'
import { waitUntilSaved } from '../../../class/exam/attempt.ts'
import { sendMessage } from '../../../class/seats/briefing.ts'
import { atSeat } from '../../../class/work.ts'
import { plainMoment } from '../../../i18n/moment.ts'
import { findSnapshot, untouched } from '../../../progress/snapshots/snapshot-names.ts'
import { isOfHomework } from '../../../progress/snapshots/timeline.ts'
import { refuseDuringDrill } from '../../../progress/store/drill.ts'
import { openStudy } from '../../../progress/study/study.ts'
import { requireManifest } from '../../../testbed/machines/session.ts'
import { performChange, previewChange } from '../../../testbed/rollback/change.ts'
import { describeChange, describeContents } from '../../../testbed/rollback/question.ts'
import type { CommandHandler } from '../../context.ts'
import { confirm } from '../../output/confirm.ts'
import { formatTable } from '../../output/table.ts'
import { requireLearner, withClass } from './common.ts'

/** Runs `quorate class restore-here [SNAPSHOT]` in a desk. It describes the rollback, and performs it with `--yes`. */
export const inDesk: CommandHandler<[string | undefined]> = async (context, named) => {
  const { home, lab, job, messages } = context
  // A restore during a drill saves no undo point.
  await refuseDuringDrill(home)
  const { course, timeline } = await openStudy(home, context.courseFolder)
  const own = timeline.milestones.filter(isOfHomework)
  const name = named ?? own.findLast(({ role }) => role !== 'undo')?.name ?? untouched
  findSnapshot(await requireManifest(lab), name)
  const plan = await previewChange(lab, { kind: 'restore', name }, job)
  if (context.yes)
    await performChange(lab, plan, job, { onSolve: () => undefined, onUnsaved: (reason) => Promise.reject(reason) })
  const snapshots = own.map((snapshot) => [
    snapshot.name,
    plainMoment(snapshot.createdAt),
    describeContents(course, snapshot.holds, messages)
  ])
  context.printJson({ name, snapshots, lines: describeChange(plan, context).lines })
  return 0
}

const text = z.string().transform((said) => stripControl(said).replaceAll('\n', ' ').slice(0, 500))

const answerSchema = z.union([
  z.object({ name: text, snapshots: z.array(z.array(text).max(3)).max(100), lines: z.array(text).max(100) }),
  z.object({ error: z.object({ code: text, message: text }) })
])

const parseAnswer = (printed: string): z.infer<typeof answerSchema> | undefined => {
  try {
    return answerSchema.parse(JSON.parse(printed))
  } catch {
    return undefined
  }
}

/** Runs `quorate class restore LEARNER [SNAPSHOT]`. The default is the learner's newest snapshot. */
export const run: CommandHandler<[string, string | undefined]> = (context, learnerName, snapshot) =>
  withClass(context, (work) => {
    const learner = requireLearner(work, learnerName)
    const texts = context.messages.class.restore
    return atSeat(work, learner.seat, async (seat) => {
      if ((await seat.deskState()) !== 'running')
        throw environmentError('class-desk-stopped', { name: learner.student })
      await waitUntilSaved(context.home, learner, context.job.signal)
      const askDesk = async (name: string | undefined, ...options: readonly string[]) => {
        const words = [
          'quorate',
          '--json',
          '--lang',
          context.locale,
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
      const { name, snapshots, lines } = await askDesk(snapshot)
      const list =
        snapshot === undefined
          ? [texts.snapshots(learner.student), ...formatTable(snapshots).map((row) => `  ${row}`)]
          : []
      context.remark([...list, texts.effects(learner.student), ...lines.map((line) => `  ${line}`)].join('\n'))
      if (!(await confirm(context, texts.question(name)))) return 1
      // The message is sent first, because the restore ends the learner's shells.
      await sendMessage(work.open, seat, learner, texts.told(name))
      context.job.report({ step: 'restore-snapshot' })
      await askDesk(name, '--yes')
      if (context.json) context.printJson({ student: learner.student, name })
      else context.print(texts.done({ student: learner.student, name }))
      return 0
    })
  })
