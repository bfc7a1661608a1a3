import { callError } from '../../errors.ts'
import {
  drillsToGrade,
  type Examined,
  gradeExamined,
  labsToGrade,
  needsControllers,
  studyToGrade
} from '../../grade/examine.ts'
import { uncheckedIn } from '../../grade/finding.ts'
import { loadSigningKey } from '../../grade/key.ts'
import { seal } from '../../grade/seal.ts'
import { maxJournalLength, studentId } from '../../grade/submission.ts'
import { collectSubmission } from '../../grade/submit.ts'
import type { Messages } from '../../i18n/messages.ts'
import { requireRecord } from '../../lab/machines/session.ts'
import { openStudy } from '../../lab/study/study.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { examineLabs } from '../examine.ts'
import { requireWritable, writeOut } from '../out.ts'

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

/** The labs and drills of a home that are graded. */
export const planGrading = async ({ home, courseFolder }: CliContext, labIds: readonly string[]) => {
  const study = await studyToGrade(home, await openStudy(home, courseFolder), labIds)
  return { study, labs: labsToGrade(study, labIds), drills: await drillsToGrade(study, labIds) }
}
export type GradingPlan = Awaited<ReturnType<typeof planGrading>>

export const writeSubmission = async (
  context: CliContext,
  { study, labs, drills }: GradingPlan,
  examined: Examined,
  { student, out }: Options
) => {
  const [{ home }, { course, values }] = [context, study]
  const grade = await gradeExamined(context, study, labs, examined, drills)
  const submission = await collectSubmission({ home, student, course, values, labs, examined, grade })
  await writeOut(out, seal(submission, await loadSigningKey(home)))
  return { grade, submission }
}

/**
 * `quorate submit [LAB…] --student ID --out FILE`: runs all checks and writes one file that an instructor can grade again.
 */
export const run: CommandHandler<[string[], Options]> = async (context, labIds, { student: typed, out }) => {
  const { messages } = context
  const student = studentId.safeParse(typed.normalize('NFC').trim()).data
  if (student === undefined) throw callError('student-name', {})
  const plan = await planGrading(context, labIds)
  // A submission names the lab that it comes from, even if it has only answers.
  if (!needsControllers(plan.labs)) await requireRecord(context.lab)
  await requireWritable(out)
  return examineLabs(context, plan.study, plan.labs, async (examined) => {
    const { grade, submission } = await writeSubmission(context, plan, examined, { student, out })
    const { points, possible, credit } = grade
    const unchecked = uncheckedIn(examined.report)
    if (context.json)
      context.printJson({ file: out, student, points, possible, credit, ...(unchecked.length > 0 && { unchecked }) })
    else {
      context.print(messages.grade.of({ credit, possible }))
      context.print(messages.grade.submit.written({ file: out, student }))
      context.remark(messages.grade.submit.content)
    }
    const warning = journalWarning(submission.journal, messages)
    if (warning !== undefined) context.remark(warning)
    return 0
  })
}
