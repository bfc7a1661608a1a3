import { requireWritable, writeOut } from '../../common/out-file.ts'
import { drillsToGrade, gradeExamined, labsToGrade, studyToGrade } from '../../grade/hand-in/examine.ts'
import { buildDocument, type GradeDocument } from '../../grade/report/document.ts'
import { type Format, formatFor, writeGrade } from '../../grade/report/format.ts'
import { readStudent } from '../../grade/submission/student.ts'
import { openStudy } from '../../lab/study/study.ts'
import { gradesChallenges } from '../../score/challenges.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { gradeLabs } from '../grading/grade-labs.ts'
import { gradeText } from '../grading/grade-text.ts'

interface Options {
  readonly out?: string
  readonly format?: Format
}

/**
 * `quorate grade [LAB…]`: runs all checks, experiments included, and shows the credit with the reasons for reductions;
 * without names, for all labs that count. `--out` writes the grade to a file, `--format` chooses its format.
 */
export const run: CommandHandler<[string[], Options]> = async (context, labIds, { out, format }) => {
  const { home, locale, messages } = context
  const study = await studyToGrade(home, await openStudy(home, context.courseFolder), labIds)
  const labs = labsToGrade(study, labIds)
  const drills = await drillsToGrade(study, labIds)
  // Before grading, which takes minutes: the ending of the file may be wrong.
  const chosen = out === undefined ? format : formatFor(out, format)
  if (out !== undefined) await requireWritable(out)
  return gradeLabs(context, { study, labs }, async (examined) => {
    const grade = await gradeExamined(context, study, labs, examined, drills, {
      hasChallenges: gradesChallenges(study.course, labIds)
    })
    const student = study.briefing?.student ?? (await readStudent(home))
    const document = buildDocument({
      ...(student !== undefined && { student }),
      grade,
      report: examined.report,
      course: study.course,
      values: study.values,
      locale,
      drills: { all: drills, messages },
      at: examined.at
    })
    if (out !== undefined && chosen !== undefined) await writeOut(out, writeGrade(chosen, document, messages, locale))
    show(context, document, out, chosen)
    return document.credit < document.possible ? 1 : 0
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
    context.print(gradeText(context, document))
    if (out !== undefined) context.print(messages.grade.written({ file: out }))
  }
}
