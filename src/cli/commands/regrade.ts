import { callError } from '../../base/errors.ts'
import { writeOut } from '../../base/files/out-file.ts'
import { stripControl } from '../../base/text/control.ts'
import { layOutRemarks } from '../../checks/wording/remark-rows.ts'
import { getWeight } from '../../grading/finding.ts'
import { adjustGrade, remarkOnAdjustments } from '../../grading/gradebook/adjustments.ts'
import { type ComparedSubmission, createStudentKey } from '../../grading/gradebook/compare.ts'
import { findCountedResult } from '../../grading/gradebook/counted.ts'
import { applyAllowances, type Exceptions, loadExceptions } from '../../grading/gradebook/exceptions.ts'
import { weighFindings } from '../../grading/gradebook/held-back.ts'
import { type Inputs, withInputs } from '../../grading/gradebook/inputs.ts'
import { readSubmission } from '../../grading/gradebook/intake.ts'
import { type GradeDocument, joinDocumentGroups } from '../../grading/report/document.ts'
import { chooseFormat, type Format, writeGrade } from '../../grading/report/format.ts'
import { unpackDocument } from '../../grading/report/packed.ts'
import { loadGradingContext } from '../../grading/scoring/grading-context.ts'
import type { GradingContext } from '../../grading/scoring/regrade.ts'
import type { Messages } from '../../i18n/messages.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { withClassCourse } from '../course/class-course.ts'
import { formatEvidence } from '../grading/evidence-text.ts'
import { formatGrade } from '../grading/grade-text.ts'
import { loadRoster } from '../grading/roster-file.ts'
import { adviseOnDecisions, countSubmissions, formatFindings, gradeFiles, isTroubled } from '../grading/submissions.ts'
import { remarkOnEncodings } from '../output/encoding.ts'

interface Options {
  readonly out?: string
  readonly format?: Format
  readonly adjustments?: string
  readonly roster?: string
  readonly studentColumn?: string
}

/** Gives each file the remarks that a gradebook would show. */
const withExceptions = (
  all: readonly ComparedSubmission[],
  exceptions: Exceptions,
  grading: GradingContext
): readonly ComparedSubmission[] => {
  const keyOf = createStudentKey(exceptions.find)
  const byStudent = Map.groupBy(
    all.filter((submission) => submission.kind === 'graded'),
    keyOf
  )
  return all.map((submission) => {
    if (submission.kind === 'refused') return submission
    const { regraded } = submission
    const own = exceptions.of(regraded.student)
    const files = byStudent.get(keyOf(submission)) ?? []
    const rules = grading.course.file.grading
    const findings = [
      ...weighFindings({ ...rules, files, labs: regraded.handedIn, adjustments: own }, submission),
      ...regraded.handedIn.flatMap((lab) => findCountedResult(files, lab, rules?.counts)?.findings ?? []),
      ...remarkOnAdjustments(own, regraded.grade.labs)
    ]
    return { ...submission, findings }
  })
}

/**
 * Runs `quorate regrade FILE…`, which grades submissions again from their evidence with the instructor's own course,
 * and reports contradictions in the submissions.
 */
export const run: CommandHandler<[string[], Options?]> = async (called, paths, options = {}) => {
  const context = withClassCourse(called)
  const { home, courseFolder, messages, locale } = context
  const { out } = options
  const format = out === undefined ? options.format : chooseFormat(out, options.format)
  const grading = await loadGradingContext(home, courseFolder, messages, locale)
  const roster = await loadRoster(context, options)
  const exceptions = await loadExceptions(context, grading, options.adjustments, roster?.students)
  remarkOnEncodings(context, [exceptions])
  const others = [options.adjustments ?? [], options.roster ?? [], out ?? []].flat()
  return withInputs(paths, others, async (inputs) => {
    if (format !== undefined && inputs.files.length > 1)
      throw callError('regrade-one-file', { count: inputs.files.length })
    const files = await gradeFiles(context, inputs, exceptions, false)
    const judged = withExceptions(await applyAllowances(files, exceptions, grading, inputs), exceptions, grading)
    const results = { judged, exceptions, grading, inputs }
    const document = judged[0] && documentOf(judged[0], exceptions, 'handed-in', messages)
    const text = format && document && writeGrade(format, document, messages, locale)
    if (out !== undefined && text !== undefined) await writeOut(out, text)
    if (context.json) await printJson(context, results)
    else if (format === undefined) await printText(context, results)
    else {
      if (text !== undefined) context.print(out === undefined ? text.trimEnd() : messages.grade.written({ file: out }))
      for (const line of [
        ...judged.flatMap((file) => formatFindings(context, file)),
        ...adviseOnDecisions(context, judged)
      ])
        context.remark(line)
    }
    return judged.some(isTroubled) ? 1 : 0
  })
}

interface Results {
  readonly judged: readonly ComparedSubmission[]
  readonly exceptions: Exceptions
  readonly grading: GradingContext
  readonly inputs: Inputs
}

/** Builds the grade of a file with the instructor's exceptions, for all labs of the course or the labs of the file. */
const documentOf = (
  submission: ComparedSubmission,
  exceptions: Exceptions,
  scope: 'course' | 'handed-in',
  messages: Messages
): GradeDocument | undefined => {
  if (submission.kind === 'refused' || submission.document === undefined) return undefined
  const { student, handedIn } = submission.regraded
  const document = unpackDocument(submission.document)
  const labs = document.labs.filter(({ id }) => scope === 'course' || handedIn.includes(id))
  return joinDocumentGroups({ ...document, student, ...adjustGrade(labs, exceptions.of(student)) }, messages)
}

/** Prints one submission at a time, because the document of a large class exceeds the maximum length of a string. */
const printJson = async (context: CliContext, { judged, exceptions, inputs }: Results): Promise<void> => {
  const words = context.messages.grade
  await context.printParts(['{"version":1,"submissions":['])
  for (const [index, submission] of judged.entries()) {
    const { file, fileId } = submission
    const findings = submission.findings.map((finding) => ({
      ...finding,
      weight: getWeight(finding),
      message: words.finding(finding)
    }))
    const { createdAt, secondLook } = submission.kind === 'graded' ? submission.regraded : {}
    const grade = documentOf(submission, exceptions, 'course', context.messages)
    const {
      files,
      experiments,
      workspaces: others
    } = (context.verbose && grade && readSubmission(file, await inputs.read(file))) || {}
    const workspaces = others?.map((workspace) => ({ labs: workspace.labs, files: workspace.files }))
    await context.printParts([
      index === 0 ? '' : ',',
      JSON.stringify({ file, fileId, findings, createdAt, files, workspaces, experiments, grade, secondLook })
    ])
  }
  await context.printParts([`],"proof":${JSON.stringify(words.proof)}}\n`])
}

const printText = async (context: CliContext, { judged, exceptions, grading, inputs }: Results): Promise<void> => {
  const { paint, messages, columns } = context
  for (const submission of judged) {
    const { file, fileId } = submission
    const document = documentOf(submission, exceptions, 'handed-in', messages)
    if (document !== undefined) {
      context.print(
        `${paint('strong', stripControl(`${file}  ${document.student}`))}  ${paint('quiet', fileId ?? '')}\n`
      )
      context.print(`${formatGrade(context, document)}\n`)
    }
    for (const [lab, remarks] of Object.entries((submission.kind === 'graded' && submission.regraded.secondLook) || {}))
      context.print(`${[paint('strong', lab), ...layOutRemarks(remarks, context)].join('\n')}\n`)
    context.print(`${formatFindings(context, submission).join('\n') || messages.grade.none}\n`)
    if (context.verbose && document !== undefined)
      context.print(
        `${await formatEvidence(context, file, { ...grading, edits: exceptions.edits }, await inputs.read(file))}\n`
      )
  }
  const proof = wrapText(messages.grade.proof, columns).map((row) => paint('quiet', row))
  context.print(
    [...adviseOnDecisions(context, judged), messages.grade.sum(countSubmissions(judged)), '', ...proof].join('\n')
  )
}
