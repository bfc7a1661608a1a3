import { callError } from '../../errors.ts'
import { drillsToGrade, gradeExamined, labsToGrade, needsControllers, studyToGrade } from '../../grade/examine.ts'
import { loadSigningKey } from '../../grade/key.ts'
import { seal } from '../../grade/seal.ts'
import { maxJournalLength, studentId } from '../../grade/submission.ts'
import { collectSubmission } from '../../grade/submit.ts'
import type { Messages } from '../../i18n/messages.ts'
import { requireRecord } from '../../lab/machines/session.ts'
import { openStudy } from '../../lab/study/study.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { examineLabs } from '../examine.ts'
import { writeOut } from '../out.ts'

interface Options {
  readonly student: string
  readonly out: string
}

/** Warns while there is still time to hand in, and says so where the file will be refused. */
export const journalWarning = (journal: string, { grade: { submit: texts } }: Messages): string | undefined => {
  const used = journal.length / maxJournalLength
  if (used > 1) return texts.journalTooLong
  return used > 0.7 ? texts.journal({ percent: Math.floor(used * 100) }) : undefined
}

/** Runs all checks of some labs, and writes the submission. */
export const writeSubmission = async (
  context: CliContext,
  labIds: readonly string[],
  student: string,
  file: string
) => {
  const { home } = context
  const study = await studyToGrade(home, await openStudy(home, context.courseFolder), labIds)
  const { course, values } = study
  const labs = labsToGrade(study, labIds)
  const drills = await drillsToGrade(study, labIds)
  // A submission names the lab that it comes from, even if it has only answers.
  if (!needsControllers(labs)) await requireRecord(context.lab)
  const examined = await examineLabs(context, study, labs)
  const grade = await gradeExamined(context, study, labs, examined, drills)
  const submission = await collectSubmission({ home, student, course, values, labs, examined, grade })
  await writeOut(file, seal(submission, await loadSigningKey(home)))
  return { grade, submission, study, labs, drills, examined }
}

/**
 * `quorate submit [LAB…] --student ID --out FILE`: runs all checks and writes one file that an instructor can grade again.
 */
export const run: CommandHandler<[string[], Options]> = async (context, labIds, { student: typed, out }) => {
  const { messages } = context
  const student = studentId.safeParse(typed.normalize('NFC').trim())
  if (!student.success) throw callError('student-name', {})
  const { grade, submission } = await writeSubmission(context, labIds, student.data, out)
  const { points, possible, credit } = grade
  if (context.json) context.printJson({ file: out, student: student.data, points, possible, credit })
  else {
    context.print(messages.grade.of({ credit, possible }))
    context.print(messages.grade.submit.written({ file: out, student: student.data }))
    context.remark(messages.grade.submit.content)
  }
  const warning = journalWarning(submission.journal, messages)
  if (warning !== undefined) context.remark(warning)
  return 0
}
