import { requireWritable, writeOut } from '../../base/files/out-file.ts'
import { addMissingResultReasons, findEndedClass } from '../../class/results.ts'
import { selectParts } from '../../course/grading/parts.ts'
import { findTopWeight } from '../../grading/finding.ts'
import { applyAllowances, describeUnused, loadExceptions } from '../../grading/gradebook/exceptions.ts'
import { buildGradebook, formatGradebookCsv, type Gradebook } from '../../grading/gradebook/gradebook.ts'
import { withInputs } from '../../grading/gradebook/inputs.ts'
import type { Roster } from '../../grading/gradebook/roster.ts'
import { selectPartsToGrade } from '../../grading/hand-in/plan.ts'
import {
  buildMoodleImport,
  type Filled,
  fillBrightspace,
  fillCanvas,
  fillMoodleWorksheet
} from '../../grading/platforms/platforms.ts'
import { describeLateness, type WrittenTable, writeFilledTable } from '../../grading/platforms/write-table.ts'
import { renderClassPage } from '../../grading/report/class-page.ts'
import { formatShortComment } from '../../grading/report/feedback.ts'
import {
  getFeedbackFolder,
  linkFeedback,
  requireFeedbackTarget,
  writeFeedback
} from '../../grading/report/write-feedback.ts'
import { loadGradingContext } from '../../grading/scoring/grading-context.ts'
import type { GradingContext } from '../../grading/scoring/regrade.ts'
import { readTable } from '../../grading/table/table-file.ts'
import { listTitledParts, type TitledPart } from '../../progress/score/parts.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { withClassCourse } from '../course/class-course.ts'
import { showGradebook } from '../grading/gradebook-text.ts'
import { loadRoster } from '../grading/roster-file.ts'
import { gradeFiles, isTroubled } from '../grading/submissions.ts'
import { remarkOnEncodings } from '../output/encoding.ts'

interface Options {
  readonly lab?: readonly string[]
  readonly adjustments?: string
  readonly brightspace?: string
  readonly roster?: string
  readonly studentColumn?: string
  readonly out?: string
  readonly html?: string
  readonly feedback?: string
  readonly canvas?: string
  readonly assignment?: string
  readonly moodleWorksheet?: string
  readonly moodle?: string
}

/**
 * Runs `quorate gradebook ZIP|DIR|FILE…`, which grades the submissions of a class into one table,
 * and fills in the tables that learning platforms exported.
 */
export const run: CommandHandler<[string[], Options]> = async (called, paths, options) => {
  const context = withClassCourse(called)
  const { home, courseFolder, messages, locale } = context
  const grading = await loadGradingContext(home, courseFolder, messages, locale)
  const { course } = grading
  const all = listTitledParts(course, context)
  const only = options.lab
  if (only !== undefined) selectPartsToGrade(course, only)
  const parts = only ? selectParts(all, only) : all
  const read = (file: string | undefined) => (file === undefined ? undefined : readTable(file))
  // All named files are read and tried first, so that their faults show before the grading takes minutes.
  const [roster, canvas, brightspace, worksheet] = await Promise.all([
    loadRoster(context, options),
    read(options.canvas),
    read(options.brightspace),
    read(options.moodleWorksheet)
  ])
  const empty: Gradebook = { rows: [], refused: [], judged: [] }
  const fill = (book: Gradebook): readonly Filled[] => [
    ...(canvas === undefined ? [] : [fillCanvas(canvas, book, course, options.assignment, only)]),
    ...(brightspace === undefined ? [] : [fillBrightspace(brightspace, book, course, options.assignment, only)]),
    ...(worksheet === undefined
      ? []
      : [fillMoodleWorksheet(worksheet, book, (row) => formatShortComment(row, messages))])
  ]
  fill(empty)
  const { feedback, html } = options
  if (feedback !== undefined) await requireFeedbackTarget(feedback)
  for (const file of [options.out, html, options.moodle]) if (file !== undefined) await requireWritable(file)
  remarkOnEncodings(context, [canvas, brightspace, worksheet])

  const { gradebook, notes } = await gradeClass(context, paths, options, { grading, parts, roster })
  // A table in which everybody is missing could replace a good table.
  if (gradebook.judged.every(({ findings }) => findTopWeight(findings) === 'refused')) {
    showGradebook(
      context,
      { ...gradebook, rows: [] },
      { written: [], filled: [], moodle: undefined, unsafe: [], roster, notes: [messages.homework.nothingRead] }
    )
    return 1
  }
  const written: string[] = []
  const write = async (file: string | undefined, content: () => string): Promise<void> => {
    if (file === undefined) return
    await writeOut(file, content())
    written.push(file)
  }
  const at = new Date(grading.now).toISOString()
  await write(options.out, () => formatGradebookCsv(gradebook, parts, messages.grade))
  const about = { course, parts, messages, locale, at }
  if (feedback !== undefined) {
    notes.push(...(await writeFeedback(context, feedback, gradebook, about)))
    written.push(feedback)
  }
  const links = feedback && html ? linkFeedback(gradebook.rows, feedback, html) : undefined
  await write(html, () => renderClassPage({ ...about, gradebook, feedback: links }))
  if (worksheet !== undefined) notes.push(...describeLateness(worksheet, messages))
  const filled: WrittenTable[] = []
  for (const table of fill(gradebook)) filled.push(await writeFilledTable(table))
  written.push(...filled.map(({ table }) => table.path))
  const moodle = buildMoodleImport(
    gradebook,
    [course.file.id, ...(only ?? [])].join(' '),
    messages.grade.of,
    roster !== undefined
  )
  await write(options.moodle, () => moodle.text)
  const unsafe = options.moodle === undefined ? [] : moodle.absent
  showGradebook(context, gradebook, { written, filled, moodle: options.moodle, unsafe, roster, notes })
  const isIncomplete = unsafe.length > 0 || filled.some(({ absent }) => absent.length > 0)
  return gradebook.judged.some(isTroubled) || isIncomplete ? 1 : 0
}

interface Rules {
  readonly grading: GradingContext
  readonly parts: readonly TitledPart[]
  readonly roster: Roster | undefined
}

const gradeClass = (
  context: CliContext,
  paths: readonly string[],
  options: Options,
  { grading, parts, roster }: Rules
) => {
  const { home, messages } = context
  const { course } = grading
  const { studentColumn: _, assignment: __, lab: ___, ...files } = options
  const others = [...Object.values(files), ...(options.feedback ? [getFeedbackFolder(options.feedback)] : [])]
  return withInputs(paths, others, async (inputs) => {
    const early = await loadExceptions(context, grading, options.adjustments, roster?.students)
    remarkOnEncodings(context, [early])
    const judged = await gradeFiles(context, inputs, early, options.feedback === undefined)
    const exceptions = early.withClass(early.ownClass ?? (await findEndedClass(home, judged)))
    const { ownClass, students, adjustments } = exceptions
    const notes = [...describeUnused(judged, exceptions, messages)]
    const built = buildGradebook(await applyAllowances(judged, exceptions, grading, inputs), students, {
      ...course.file.grading,
      parts,
      adjustments
    })
    const asked = { home, course, labs: parts.map(({ id }) => id), messages }
    return { gradebook: ownClass ? await addMissingResultReasons(built, ownClass, asked) : built, notes }
  })
}
