import { callError } from '../../base/errors.ts'
import { writeOut } from '../../base/files/out-file.ts'
import { stripControl } from '../../base/text/control.ts'
import { layOutRemarks } from '../../checks/wording/remark-rows.ts'
import { getWeight } from '../../grading/finding.ts'
import type { ComparedSubmission } from '../../grading/gradebook/compare.ts'
import { type Exceptions, loadExceptions } from '../../grading/gradebook/exceptions.ts'
import { type Inputs, withInputs } from '../../grading/gradebook/inputs.ts'
import { readSubmission } from '../../grading/gradebook/intake.ts'
import { countSubmissions, isTroubled } from '../../grading/gradebook/marking.ts'
import { buildAdjustedDocument, gradeEachFile } from '../../grading/gradebook/single-grades.ts'
import { chooseFormat, type Format, writeGrade } from '../../grading/report/format.ts'
import type { GradingContext } from '../../grading/scoring/regrade.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { withClassCourse } from '../course/class-course.ts'
import { formatEvidence } from '../grading/evidence-text.ts'
import { formatGrade } from '../grading/grade-text.ts'
import { loadRoster } from '../grading/roster-file.ts'
import { adviseOnDecisions, beginMarking, formatFindings } from '../grading/submissions.ts'
import { remarkOnEncodings } from '../output/encoding.ts'

interface Options {
  readonly out?: string
  readonly format?: Format
  readonly adjustments?: string
  readonly roster?: string
  readonly studentColumn?: string
}

/**
 * Runs `quorate regrade FILE…`, which grades submissions again from their evidence with the instructor's own course,
 * and reports contradictions in the submissions.
 */
export const run: CommandHandler<[string[], Options?]> = async (called, paths, options = {}) => {
  const context = withClassCourse(called)
  const { messages, locale } = context
  const { out } = options
  const format = out === undefined ? options.format : chooseFormat(out, options.format)
  const marking = await beginMarking(context)
  const roster = await loadRoster(context, options)
  const exceptions = await loadExceptions(marking, options.adjustments, roster?.students)
  remarkOnEncodings(context, [exceptions])
  const others = [options.adjustments ?? [], options.roster ?? [], out ?? []].flat()
  return withInputs(paths, others, async (inputs) => {
    if (format !== undefined && inputs.files.length > 1)
      throw callError('regrade-one-file', { count: inputs.files.length })
    const judged = await gradeEachFile(marking, inputs, exceptions)
    const results = { judged, exceptions, grading: marking.grading, inputs }
    const document = judged[0] && buildAdjustedDocument(judged[0], exceptions, 'handed-in', messages)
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
    const grade = buildAdjustedDocument(submission, exceptions, 'course', context.messages)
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
    const document = buildAdjustedDocument(submission, exceptions, 'handed-in', messages)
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
