import type { Job } from '../../base/job.ts'
import {
  findHandInToResume,
  type PlannedHandIn,
  planHandIn,
  previewHandIn,
  requireResumableHandIn
} from '../../grading/hand-in/hand-in.ts'
import { parseStudent } from '../../grading/submission/student.ts'
import type { Language } from '../../i18n/messages.ts'
import { createPaint } from '../../render/terminal/paint.ts'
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

/** Gives one screen of the terminal UI access to `quorate submit`. */
export const createHandInAccess = (context: CliContext): HandInAccess => {
  let previewed: PlannedHandIn | undefined
  return {
    preview: async (labs, language, job) => {
      const own = inUi(context, language, job)
      previewed = await planHandIn(own, labs)
      return { ...(await previewHandIn(own, previewed)), resumable: (await findHandInToResume(own))?.offer }
    },
    perform: async ({ labs, student, resume, onLine }, language, job) => {
      const own = inUi(context, language, job)
      const words = language.messages.handIn
      const lines: string[] = []
      const remarks: string[] = []
      const print = (line: string): void => {
        lines.push(line)
        onLine(line)
      }
      const interrupted = resume ? await requireResumableHandIn(own, []) : undefined
      const planned = previewed && !interrupted ? previewed : await planHandIn(own, labs, interrupted)
      await handInAndTell({ ...own, print, remark: onLine }, { ...planned, student: parseStudent(student) }, (line) =>
        remarks.push(line)
      )
      return [...lines, ...remarks, ...(process.env['QUORATE_LAUNCHER'] ? [words.copiedLater] : []), words.send]
    }
  }
}
