// Two programs run on the desk of an exam. A login can open only `sit`, and `keepTime` ends the exam on time.

import { isInExamDesk } from '../../../base/desk.ts'
import { callError, QuorateError } from '../../../base/errors.ts'
import { pause } from '../../../base/pause.ts'
import { runProgram } from '../../../base/programs/run.ts'
import { withKeyAdvice } from '../../../class/exam/key-advice.ts'
import { inside } from '../../../class/names.ts'
import { setAdviceWithoutShell } from '../../../i18n/invocation.ts'
import { loadMessages } from '../../../i18n/locale.ts'
import { acquireUiLock } from '../../../progress/store/lock.ts'
import { readManifest } from '../../../progress/store/manifest.ts'
import type { ExamState } from '../../../progress/study/schedule.ts'
import { wrapText } from '../../../render/terminal/wrap.ts'
import { followDeskExam, keepExamTime } from '../../../testbed/exam/desk-clock.ts'
import { isExamOpen } from '../../../testbed/exam/exam.ts'
import { findWantedTestbed } from '../../../testbed/host-services/host-services.ts'
import { createBackgroundWork } from '../../../tui/work/background-work.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { askLine, discardTypedKeys } from '../../output/confirm.ts'
import { advanceExam, describePlanned } from '../exam.ts'
import { showUiOnce } from '../learn.ts'
import { run as openShell } from '../shell.ts'
import { run as up } from '../up.ts'
import { explainError } from './common.ts'

const requireExamDesk = (): void => {
  if (!isInExamDesk()) throw callError('exam-none-running', {})
}

/** Runs `quorate class keep-time`, the service on the desk of an exam. */
export const keepTime: CommandHandler<[]> = ({ lab, job }) => {
  requireExamDesk()
  return keepExamTime(lab, job, () => runProgram('sh', [inside.session, 'end-exam', String(process.pid)]))
}

/** Begins or continues the exam, or shows its UI. @returns the next context, or undefined if the learner leaves */
const takeTurn = async (
  context: CliContext,
  { exam, kind }: ExamState,
  screenReader: boolean | undefined
): Promise<CliContext | undefined> => {
  const manifest = await readManifest(context.home)
  // The status that `up` prints is about commands and workspaces that this desk does not have.
  if ((await findWantedTestbed(context.home)) === undefined) await up({ ...context, print: () => undefined }, {})
  if (kind === 'open' || manifest === undefined || !isExamOpen(manifest, exam)) {
    // Keys that were typed during the wait must not answer the question.
    await discardTypedKeys(context.job.signal)
    return (await advanceExam(context, false)) ? context : undefined
  }
  const opening = { lab: exam.labs[0], drills: exam.labs.length === 0 ? {} : undefined }
  using backgroundWork = createBackgroundWork()
  const end = await showUiOnce(context, { ...opening, beginsWithSetup: false, screenReader }, backgroundWork)
  if (typeof end === 'number') return undefined
  const next = { ...context, locale: end.locale, messages: await loadMessages(end.locale) }
  // The UI can also ask for other workspaces, but this desk opens no other workspace.
  if (end.target === 'exam') await discardTypedKeys(next.job.signal).then(() => advanceExam(next, true))
  return next
}

/** Runs `quorate class sit [NODE]`, which leads a learner through the exam, or opens another shell during the exam. */
export const sit: CommandHandler<[string | undefined, { readonly screenReader?: boolean }?]> = async (
  called,
  node,
  { screenReader } = {}
) => {
  requireExamDesk()
  setAdviceWithoutShell(withKeyAdvice)
  const readExam = followDeskExam(called.lab)
  if (node !== undefined) {
    if ((await readExam()).state.kind !== 'running') throw callError('exam-none-running', {})
    return openShell(called, node)
  }
  const lock = await acquireUiLock(called.home.uiLock, called.lab.command)
  let shown: string | undefined
  for (let context: CliContext | undefined = called; context !== undefined;) {
    const present: CliContext = context
    const { state, course } = await readExam()
    if (state.kind === 'open' || state.kind === 'running') {
      shown = undefined
      context = await takeTurn(present, state, screenReader).catch(async (error: unknown) => {
        if (!(error instanceof QuorateError)) throw error
        // The end of this program would close the screen before the learner has read the error.
        await askLine(present, `${explainError(present, error)}\n${present.messages.exam.goOn}`)
        return present
      })
      continue
    }
    const text = state.kind === 'planned' ? describePlanned(present, course, state.exam) : present.messages.exam.ended
    if (text !== shown) present.print(wrapText(text, present.columns).join('\n'))
    shown = text
    await pause(1000, present.job.signal)
  }
  await lock.release()
  return 0
}
