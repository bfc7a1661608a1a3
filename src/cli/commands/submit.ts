import { mkdir } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { findExam } from '../../course/exam.ts'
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
import { describeBetterStates, describeOpenPoints } from '../../grade/open-points.ts'
import { seal } from '../../grade/seal.ts'
import { defaultFileName, parseStudent, readStudent, writeStudent } from '../../grade/student.ts'
import { maxJournalLength } from '../../grade/submission.ts'
import { collectSubmission } from '../../grade/submit.ts'
import type { Messages } from '../../i18n/messages.ts'
import { requireRecord, withLab } from '../../lab/machines/session.ts'
import { scanWork } from '../../lab/study/scan.ts'
import { openStudy } from '../../lab/study/study.ts'
import { outbox } from '../../vm/route.ts'
import { askLine, confirm } from '../confirm.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { examineLabs } from '../examine.ts'
import { requireWritable } from '../out.ts'
import { writeSubmissionFile } from '../submission-file.ts'

interface Options {
  readonly student?: string
  readonly out?: string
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

export const sealSubmission = async (
  context: CliContext,
  { study, labs, drills }: GradingPlan,
  examined: Examined,
  student: string
) => {
  const [{ home }, { course, values }] = [context, study]
  const grade = await gradeExamined(context, study, labs, examined, drills)
  const submission = await collectSubmission({ home, student, course, values, labs, examined, grade })
  return { grade, submission, sealed: seal(submission, await loadSigningKey(home)) }
}

/** Checks the controllers once, and says what a hand-in would get. */
export const previewHandIn = async (context: CliContext, labIds: readonly string[]) => {
  const { messages, courseFolder, job } = context
  const plan = await planGrading(context, labIds)
  // A submission names the lab that it comes from, even if it has only answers.
  await requireRecord(context.lab)
  const isHomework = needsControllers(plan.labs) && findExam(plan.study.course, labIds[0]) === undefined
  const { study } = isHomework
    ? await withLab(context.lab, 'exclusively', job, (open) => scanWork(open, courseFolder))
    : plan
  return {
    student: await readStudent(context.home),
    lines: describeOpenPoints(study, plan.labs, messages),
    warnings: describeBetterStates(study, plan.labs, messages)
  }
}

/** In a virtual machine, the Quorate outside fetches the files of one folder. */
const defaultFile = async (student: string, parts: readonly string[]): Promise<string> => {
  const name = defaultFileName(student, parts)
  if (!process.env['QUORATE_LAUNCHER']) return resolve(name)
  await mkdir(outbox, { recursive: true })
  return join(outbox, name)
}

/** Grades labs, and writes the submission. @param warn gets the remarks on the result */
export const handIn = async (
  context: CliContext,
  labIds: readonly string[],
  { student, out }: Options & { readonly student: string },
  warn = context.remark
): Promise<void> => {
  const { home, messages } = context
  const plan = await planGrading(context, labIds)
  const file = out ?? (await defaultFile(student, labIds.length > 0 ? labIds : [plan.study.course.file.id]))
  await requireWritable(file)
  await writeStudent(home, student)
  const keep = async (examined: Examined): Promise<void> => {
    const { grade, submission, sealed } = await sealSubmission(context, plan, examined, student)
    const notes = await writeSubmissionFile(file, sealed, messages, plan.study.course.file.grading?.counts)
    const { points, possible, credit } = grade
    const unchecked = uncheckedIn(examined.report)
    if (context.json)
      context.printJson({ file, student, points, possible, credit, ...(unchecked.length > 0 && { unchecked }) })
    else {
      context.print(messages.grade.of({ credit, possible }))
      context.print(messages.grade.submit.written({ file, student }))
      warn(messages.grade.submit.content)
    }
    const better = describeBetterStates(await openStudy(home, context.courseFolder), plan.labs, messages)
    for (const text of [...notes, ...better, journalWarning(submission.journal, messages)]) if (text) warn(text)
  }
  await examineLabs(context, plan.study, plan.labs, keep, warn)
}

/** `quorate submit [LAB…] [--student ID] [--out FILE]`: runs all checks and writes one file that an instructor can grade again. */
export const run: CommandHandler<[string[], Options]> = async (context, labIds, options) => {
  const words = context.messages.handIn
  const known = options.student === undefined ? await readStudent(context.home) : parseStudent(options.student)
  if (known === undefined && !context.interactive) throw callError('option-missing', { name: '--student <id>' })
  if (options.out !== undefined) await requireWritable(options.out)
  if (known !== undefined) await writeStudent(context.home, known)
  const { lines, warnings } = await previewHandIn(context, labIds)
  for (const line of lines) context.remark(line)
  if (warnings.length > 0 && context.interactive) {
    for (const warning of warnings) context.remark(context.paint('warning', warning))
    if (!(await confirm(context, words.question))) return 1
  }
  await handIn(context, labIds, {
    ...options,
    student: known ?? parseStudent(await askLine(context, `${words.askStudent} `))
  })
  return 0
}
