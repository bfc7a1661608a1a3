import { requireWritable, writeOut } from '../../base/files/out-file.ts'
import { requireTimeZone } from '../../course/grading/due.ts'
import { gradeExamined, listExamValues, sumGrade } from '../../grading/hand-in/examine.ts'
import { gradePlan, sumUpResults } from '../../grading/hand-in/hand-in.ts'
import { planGrading } from '../../grading/hand-in/plan.ts'
import { buildDocument, type GradeDocument, joinDocumentGroups } from '../../grading/report/document.ts'
import { chooseFormat, type Format, writeGrade } from '../../grading/report/format.ts'
import { readStudent } from '../../grading/submission/student.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { formatGrade } from '../grading/grade-text.ts'
import { listenToGrade } from '../grading/hand-in-output.ts'

interface Options {
  readonly out?: string
  readonly format?: Format
}

/**
 * Runs `quorate grade [LAB…]`, which runs all checks and experiments, and shows the credit with the reasons for
 * reductions. The default is all labs that count. `--out` writes the grade to a file in the format of `--format`.
 */
export const run: CommandHandler<[string[], Options]> = async (context, labIds, { out, format }) => {
  const { home, locale, messages } = context
  const plan = await planGrading(context, labIds)
  const { study } = plan
  requireTimeZone(study.course)
  // The ending of the file is tested before the grading, which takes minutes.
  const chosen = out === undefined ? format : chooseFormat(out, format)
  if (out !== undefined) await requireWritable(out)
  return gradePlan(context, plan, listenToGrade(context), async (results) => {
    const examined = sumUpResults(results)
    const grade = await gradeExamined(home, plan, results)
    const student = study.briefing?.student ?? (await readStudent(home))
    const ofParts = buildDocument({
      ...(student !== undefined && { student }),
      grade: { ...grade, ...sumGrade(plan, grade) },
      report: examined.report,
      course: study.course,
      values: study.values,
      examValues: listExamValues(plan),
      locale,
      messages,
      at: examined.at
    })
    const document = joinDocumentGroups(ofParts, messages)
    if (out !== undefined && chosen !== undefined) await writeOut(out, writeGrade(chosen, document, messages, locale))
    show(context, document, out, chosen)
    return grade.credit < grade.possible ? 1 : 0
  })
}

/** Prints the grade in the format that was asked for, or as text for people. */
const show = (
  context: CliContext,
  document: GradeDocument,
  out: string | undefined,
  format: Format | undefined
): void => {
  const { messages, locale } = context
  if (context.json) context.printJson(document)
  else if (out === undefined && format !== undefined)
    context.print(writeGrade(format, document, messages, locale).trimEnd())
  else {
    context.print(formatGrade(context, document))
    if (out !== undefined) context.print(messages.grade.written({ file: out }))
  }
}
