// This module has the steps of a gradebook: it reads the named tables, grades the files, and writes the results.

import { requireWritable, writeOut } from '../../base/files/out-file.ts'
import type { ReadFile } from '../../base/text/decode.ts'
import { selectParts } from '../../course/grading/parts.ts'
import { listTitledParts, type TitledPart } from '../../progress/score/parts.ts'
import { findTopWeight } from '../finding.ts'
import { selectPartsToGrade } from '../hand-in/plan.ts'
import {
  buildMoodleImport,
  type Filled,
  fillBrightspace,
  fillCanvas,
  fillMoodleWorksheet
} from '../platforms/platforms.ts'
import { describeLateness, type WrittenTable, writeFilledTable } from '../platforms/write-table.ts'
import { renderClassPage } from '../report/class-page.ts'
import { formatShortComment } from '../report/feedback.ts'
import { getFeedbackFolder, linkFeedback, requireFeedbackTarget, writeFeedback } from '../report/write-feedback.ts'
import type { GradingContext } from '../scoring/grading-context.ts'
import { readTable, type TableFile } from '../table/table-file.ts'
import { applyAllowances, describeUnused, loadExceptions } from './exceptions.ts'
import { buildGradebook, formatGradebookCsv, type Gradebook } from './gradebook.ts'
import { withInputs } from './inputs.ts'
import { gradeFiles, isTroubled, type Marking } from './marking.ts'
import type { Roster } from './roster.ts'

/** The instructor has named these files. All of them are optional. */
export interface GradebookFiles {
  readonly adjustments?: string
  readonly roster?: string
  /** Learning platforms have exported these three tables, which are filled in. */
  readonly canvas?: string
  readonly brightspace?: string
  readonly moodleWorksheet?: string
  /** The gradebook is written to these four places: as CSV, as a page, as feedback, and for Moodle's import. */
  readonly out?: string
  readonly html?: string
  readonly feedback?: string
  readonly moodle?: string
}

export interface GradebookRequest {
  /** These files, folders and archives have the submissions. */
  readonly paths: readonly string[]
  /** The gradebook has only these parts of the course. */
  readonly only: readonly string[] | undefined
  /** The grades go into this column of a platform's table. */
  readonly assignment: string | undefined
  readonly files: GradebookFiles
  readonly readRoster: () => Promise<Roster | undefined>
  /** This function is called before the grading, because the encoding of a file may have been guessed wrongly. */
  readonly onRead: (files: readonly (ReadFile | undefined)[]) => void
}

export interface GradebookOutcome {
  readonly gradebook: Gradebook
  readonly notes: readonly string[]
  readonly written: readonly string[]
  /** These tables come from learning platforms. */
  readonly filled: readonly WrittenTable[]
  /** `moodle` is the table for Moodle's import, and `unsafe` names the students who are left out of that table. */
  readonly moodle: string | undefined
  readonly unsafe: readonly string[]
  readonly roster: Roster | undefined
  /** This flag is true if a person has to look at a file or a student before the grades are used. */
  readonly needsLook: boolean
}

interface Preparation {
  readonly parts: readonly TitledPart[]
  readonly roster: Roster | undefined
  readonly worksheet: TableFile | undefined
  /** Fills in the tables of the platforms, and writes nothing. */
  readonly fill: (gradebook: Gradebook) => readonly Filled[]
}

/** All named files are read and tried first, so that their faults show before the grading takes minutes. */
const prepare = async (grading: GradingContext, request: GradebookRequest): Promise<Preparation> => {
  const { course, messages } = grading
  const { only, assignment, files } = request
  const all = listTitledParts(course, grading)
  if (only !== undefined) selectPartsToGrade(course, only)
  const parts = only ? selectParts(all, only) : all
  const read = (file: string | undefined) => (file === undefined ? undefined : readTable(file))
  const [roster, canvas, brightspace, worksheet] = await Promise.all([
    request.readRoster(),
    read(files.canvas),
    read(files.brightspace),
    read(files.moodleWorksheet)
  ])
  const empty: Gradebook = { rows: [], refused: [], judged: [] }
  const fill = (book: Gradebook): readonly Filled[] => [
    ...(canvas === undefined ? [] : [fillCanvas(canvas, book, course, assignment, only)]),
    ...(brightspace === undefined ? [] : [fillBrightspace(brightspace, book, course, assignment, only)]),
    ...(worksheet === undefined
      ? []
      : [fillMoodleWorksheet(worksheet, book, (row) => formatShortComment(row, messages))])
  ]
  fill(empty)
  const { feedback, html } = files
  if (feedback !== undefined) await requireFeedbackTarget(feedback)
  for (const file of [files.out, html, files.moodle]) if (file !== undefined) await requireWritable(file)
  request.onRead([canvas, brightspace, worksheet])
  return { parts, roster, worksheet, fill }
}

const gradeStudents = (
  marking: Marking,
  { paths, files, onRead }: GradebookRequest,
  { parts, roster }: Preparation
): Promise<Pick<GradebookOutcome, 'gradebook' | 'notes'>> => {
  const { grading, classes } = marking
  const { course, messages } = grading
  const others = [...Object.values(files), ...(files.feedback ? [getFeedbackFolder(files.feedback)] : [])]
  return withInputs(paths, others, async (inputs) => {
    const early = await loadExceptions(marking, files.adjustments, roster?.students)
    onRead([early])
    const judged = await gradeFiles(marking, inputs, early, files.feedback === undefined)
    // Only the graded files tell to which removed class they belong.
    const exceptions = early.withClass(early.ownClass ?? (await classes.findEnded(judged)))
    const { ownClass, students, adjustments } = exceptions
    const notes = describeUnused(judged, exceptions, messages)
    const built = buildGradebook(await applyAllowances(judged, exceptions, grading, inputs), students, {
      ...course.file.grading,
      parts,
      adjustments
    })
    const asked = { course, labs: parts.map(({ id }) => id), messages }
    return { gradebook: ownClass ? await ownClass.addReasons(built, asked) : built, notes }
  })
}

const writeResults = async (
  { grading, job }: Marking,
  { only, files }: GradebookRequest,
  { parts, roster, worksheet, fill }: Preparation,
  gradebook: Gradebook
): Promise<Pick<GradebookOutcome, 'written' | 'filled' | 'unsafe' | 'notes'>> => {
  const { course, messages, locale } = grading
  const { feedback, html } = files
  const notes: string[] = []
  const written: string[] = []
  const write = async (file: string | undefined, content: () => string): Promise<void> => {
    if (file === undefined) return
    await writeOut(file, content())
    written.push(file)
  }
  const at = new Date(grading.now).toISOString()
  await write(files.out, () => formatGradebookCsv(gradebook, parts, messages.grade))
  const about = { course, parts, messages, locale, at }
  if (feedback !== undefined) {
    notes.push(...(await writeFeedback(job, feedback, gradebook, about)))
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
  await write(files.moodle, () => moodle.text)
  const unsafe = files.moodle === undefined ? [] : moodle.absent
  return { written, filled, unsafe, notes }
}

/** Grades the submissions of a class into one table, and fills in the tables that learning platforms exported. */
export const makeGradebook = async (marking: Marking, request: GradebookRequest): Promise<GradebookOutcome> => {
  const preparation = await prepare(marking.grading, request)
  const { roster } = preparation
  const { gradebook, notes } = await gradeStudents(marking, request, preparation)
  // A table in which everybody is missing could replace a good table.
  if (gradebook.judged.every(({ findings }) => findTopWeight(findings) === 'refused'))
    return {
      gradebook: { ...gradebook, rows: [] },
      notes: [marking.grading.messages.homework.nothingRead],
      written: [],
      filled: [],
      moodle: undefined,
      unsafe: [],
      roster,
      needsLook: true
    }
  const results = await writeResults(marking, request, preparation, gradebook)
  const isIncomplete = results.unsafe.length > 0 || results.filled.some(({ absent }) => absent.length > 0)
  return {
    ...results,
    gradebook,
    notes: [...notes, ...results.notes],
    moodle: request.files.moodle,
    roster,
    needsLook: gradebook.judged.some(isTroubled) || isIncomplete
  }
}
