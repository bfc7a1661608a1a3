import type { Job } from '../../common/job.ts'
import { findHandInToResume, previewHandIn } from '../../grade/hand-in/hand-in.ts'
import { parseStudent } from '../../grade/submission/student.ts'
import type { Language } from '../../i18n/messages.ts'
import { createPaint } from '../../terminal/paint.ts'
import type { HandInAccess } from '../../tui/frame/ui.ts'
import type { CliContext } from '../context.ts'
import { handInAndTell } from './hand-in-output.ts'

/** Creates the context of a command whose output the terminal UI shows. */
const inUi = (context: CliContext, language: Language, job: Job): CliContext => ({
  ...context,
  ...language,
  job,
  paint: createPaint(false, context.paint.unicode)
})

/** Gives the terminal UI access to `quorate submit`. */
export const createHandInAccess = (context: CliContext): HandInAccess => ({
  preview: async (labs, language, job) => ({
    ...(await previewHandIn(inUi(context, language, job), labs)),
    resumable: (await findHandInToResume(inUi(context, language, job)))?.offer
  }),
  perform: async ({ labs, student, resume, onLine }, language, job) => {
    const words = language.messages.handIn
    const lines: string[] = []
    const remarks: string[] = []
    const print = (line: string): void => {
      lines.push(line)
      onLine(line)
    }
    await handInAndTell(
      { ...inUi(context, language, job), print, remark: onLine },
      { labs: resume ? [] : labs, student: parseStudent(student), resume },
      (line) => remarks.push(line)
    )
    return [...lines, ...remarks, ...(process.env['QUORATE_LAUNCHER'] ? [words.copiedLater] : []), words.send]
  }
})
