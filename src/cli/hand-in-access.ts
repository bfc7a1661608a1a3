import { parseStudent } from '../grade/student.ts'
import type { Language } from '../i18n/messages.ts'
import type { Job } from '../job.ts'
import { paintFor } from '../terminal/paint.ts'
import type { HandInAccess } from '../tui/frame/ui.ts'
import { handIn, previewHandIn } from './commands/submit.ts'
import type { CliContext } from './context.ts'

/** The context of a command whose output the terminal UI shows. */
const inUi = (context: CliContext, language: Language, job: Job): CliContext => ({
  ...context,
  ...language,
  job,
  paint: paintFor(false, context.paint.unicode)
})

/** `quorate submit` for the terminal UI. */
export const handInAccess = (context: CliContext): HandInAccess => ({
  preview: (labs, language, job) => previewHandIn(inUi(context, language, job), labs),
  perform: async ({ labs, student, onStep }, language, job) => {
    const words = language.messages.handIn
    const lines: string[] = []
    const print = (line: string): void => void lines.push(line)
    await handIn(
      { ...inUi(context, language, job), print, remark: onStep },
      labs,
      { student: parseStudent(student) },
      print
    )
    return [...lines, ...(process.env['QUORATE_LAUNCHER'] ? [words.copiedLater] : []), words.send]
  }
})
