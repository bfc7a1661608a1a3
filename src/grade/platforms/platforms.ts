import { callError } from '../../common/errors.ts'
import type { Course } from '../../course/course.ts'
import { listPartNames, selectParts } from '../../course/grading/parts.ts'
import { lateStatuses } from '../../i18n/column-names.ts'
import { locales } from '../../i18n/messages.ts'
import { findLabGrade, type Gradebook, type GradebookRow, isSetByHand } from '../gradebook/gradebook.ts'
import { toComparable } from '../gradebook/names.ts'
import { findColumns, stripHash, toColumnKey } from '../table/columns.ts'
import { toCsv } from '../table/csv.ts'
import { findMoodleColumns, saysNo } from '../table/moodle-columns.ts'
import { cutAboveHeader, fillTable, type TableFile } from '../table/table-file.ts'

/**
 * This module fills grades into tables that a learning platform exported. Everything else stays unchanged, because the
 * platform would create new students or assignments for unknown names. Withheld grades are left out.
 */

interface Score {
  readonly credit: number
  readonly possible: number
}

/** Returns the score of a student for one lab, or for all labs of the gradebook. */
const scoreOf = (row: GradebookRow, lab: string | undefined): Score | undefined => {
  if (row.standing !== 'graded' && (lab === undefined || !isSetByHand(row, lab))) return undefined
  return lab === undefined ? row.grade : findLabGrade(row, lab)
}

/** Reads the maximum in a cell, in any notation: `1,000.00`, `100,00`. @returns undefined for any other text */
const parseMaximum = (text: string | undefined): { readonly most: number; readonly hasComma: boolean } | undefined => {
  const grouped = /^[1-9]\d{0,2}(?:[.,\s'’]\d{3})+(?!\d)/
  // A spreadsheet may have saved 100 as 1.0000E+02.
  const written = toComparable(text ?? '').replace(/^\d(?:\.\d+)?e[+-]\d+$/, (number) => String(Number(number)))
  const plain = written.replace(grouped, (digits) => digits.replace(/\D/g, ''))
  return /^\d+(?:[.,]\d+)?$/.test(plain) && Number.parseFloat(plain.replace(',', '.')) > 0
    ? { most: Number.parseFloat(plain.replace(',', '.')), hasComma: plain.includes(',') }
    : undefined
}

/**
 * Converts a score to the maximum of a table, with the table's decimal separator and at most two decimals.
 * @throws call error `table-maximum` if the table states no maximum, because the grades would be wrong
 */
const scaleScore = ({ credit, possible }: Score, maximum: string | undefined, path: string): string => {
  const { most, hasComma } = requireMaximum(maximum, path)
  const text = String(Math.round((credit * most * 100) / Math.max(possible, 1)) / 100)
  return hasComma ? text.replace('.', ',') : text
}

/** @param place the column or student that the maximum is for */
const requireMaximum = (maximum: string | undefined, path: string, place = '') => {
  const scale = parseMaximum(maximum)
  if (scale === undefined)
    throw callError('table-maximum', { path, found: (maximum ?? '').slice(0, 40), place: place.trim().slice(0, 80) })
  return scale
}

/** Finds the part or group that a column is named after, by id or title. An undefined `lab` means the whole course. */
const findNamedLab = ({ file, parts }: Course, name: string): { readonly lab: string | undefined } | undefined => {
  const isNamed = (known: string): boolean => toComparable(known) === toComparable(name)
  const hasTitle = (title: Course['file']['title']): boolean => locales.some((locale) => isNamed(title[locale]))
  // A lab comes before its challenges, which have the same title.
  const lab = listPartNames(parts).find(isNamed) ?? parts.find(({ title }) => hasTitle(title))?.id
  return lab !== undefined ? { lab } : isNamed(file.id) || hasTitle(file.title) ? { lab: undefined } : undefined
}

/** Works like `findNamedLab`, but only if the gradebook has that grade. A grade of some labs is not the course's. */
const findColumnTarget = (course: Course, name: string, only: readonly string[] | undefined) => {
  const meaning = findNamedLab(course, name)
  const asked = only && [...only, ...selectParts(course.parts, only).map(({ id }) => id)]
  return asked === undefined || asked.includes(meaning?.lab ?? '') ? meaning : undefined
}

/** Indexes the rows by student id, user name and e-mail address. A name that two students share is left out. */
const rowsByName = ({ rows }: Gradebook): ReadonlyMap<string, GradebookRow> => {
  const named = rows.flatMap((row) => {
    const { student, username = '', email = '' } = row.enrolled
    return [...new Set([student, username, email].map(toComparable))]
      .filter((name) => name !== '')
      .map((name) => ({ name, row }))
  })
  const groups = Map.groupBy(named, ({ name }) => name)
  return new Map(
    [...groups].flatMap(([name, [one, other]]) => (one === undefined || other !== undefined ? [] : [[name, one.row]]))
  )
}

export interface Filled {
  readonly table: TableFile
  /** These graded students are not in the table. */
  readonly absent: readonly string[]
  /** The cells of these students stay as they are, because the instructor excused them or locked the grade. */
  readonly kept: readonly string[]
}

interface NewCells {
  /** The key is the column. */
  readonly cells: ReadonlyMap<number, string>
  /** The value is true if a cell stays as it is, although there is a grade for the cell. */
  readonly isKept: boolean
}

const nothing: NewCells = { cells: new Map(), isKept: false }

/**
 * Fills the cells of each student. Columns that identify students come in groups, because an id in one column may
 * belong to another student in the next. The group that finds most students is used.
 */
const fillByStudent = (
  table: TableFile,
  gradebook: Gradebook,
  groups: readonly (readonly number[])[],
  cellsFor: (row: GradebookRow, cells: readonly string[]) => NewCells
): Filled => {
  const rows = rowsByName(gradebook)
  const found = groups
    .map((columns) =>
      table.rows.map((cells) =>
        columns.map((column) => rows.get(toComparable(stripHash(cells[column] ?? '')))).find((row) => row !== undefined)
      )
    )
    .reduce((most, next) => (next.filter(Boolean).length > most.filter(Boolean).length ? next : most))
  const filled = found.map((row, index) => (row === undefined ? nothing : cellsFor(row, table.rows[index] ?? [])))
  const present = new Set(found)
  const graded = gradebook.rows.filter((row) => row.standing === 'graded')
  const kept = new Set(found.filter((_, index) => filled[index]?.isKept))
  const idsOf = (of: readonly GradebookRow[]): readonly string[] => of.map(({ enrolled }) => enrolled.student)
  return {
    table: fillTable(table, (_, index) => filled[index]?.cells ?? nothing.cells),
    absent: idsOf(graded.filter((row) => !present.has(row))),
    kept: idsOf(graded.filter((row) => kept.has(row)))
  }
}

/** These columns identify students in Canvas, by the ids of the school or by Canvas's own id. */
const canvasStudents = [['SIS User ID', 'SIS Login ID'], ['ID']]

const columnsNamed = (header: readonly string[], names: readonly string[]): readonly number[] =>
  names.flatMap((name) => {
    const column = header.findIndex((title) => toColumnKey(title) === toColumnKey(name))
    return column < 0 ? [] : [column]
  })

/** Tells whether the student was excused from the assignment, or never had it. */
const isExempt = (cell: string | undefined): boolean => ['ex', 'n/a'].includes(toComparable(cell ?? ''))

const assignmentTitle = /^(?<name>.*\S)\s*\((?<id>\d+)\)$/

/**
 * Fills the columns of assignments in a Canvas gradebook. The assignment with the id `assignment` gets the whole grade.
 * Without that id, each assignment that is named after a lab or the course gets the matching grade. Points are
 * converted to the row `Points Possible`.
 * @param only the labs of the gradebook, if it does not cover the whole course
 * @throws call error `canvas-columns` if there is no column to fill
 */
export const fillCanvas = (
  file: TableFile,
  gradebook: Gradebook,
  course: Course,
  assignment?: string,
  only?: readonly string[]
): Filled => {
  const table = cutAboveHeader(file, (cells) => columnsNamed(cells, ['ID', 'Section', ...canvasStudents.flat()]).length)
  const targets = table.header.flatMap((title, column) => {
    const { name = '', id } = assignmentTitle.exec(title.normalize('NFKC').trim())?.groups ?? {}
    if (id === undefined) return []
    const meaning =
      assignment === undefined
        ? findColumnTarget(course, name, only)
        : id === assignment
          ? { lab: undefined }
          : undefined
    return meaning === undefined ? [] : [{ column, lab: meaning.lab }]
  })
  const students = canvasStudents.map((names) => columnsNamed(table.header, names))
  if (students.flat().length === 0) throw callError('canvas-students', { path: table.path })
  if (targets.length === 0) {
    const found = table.header.filter((title) => assignmentTitle.test(title.normalize('NFKC').trim()))
    throw callError('canvas-columns', { path: table.path, found: found.map((title) => title.trim().slice(0, 80)) })
  }
  const isOfStudent = (cells: readonly string[]): boolean =>
    students.flat().some((at) => (cells[at] ?? '').trim() !== '')
  const maxima =
    table.rows.find((cells) => cells.some((cell) => toComparable(cell) === 'points possible')) ??
    table.rows.find((cells) => !isOfStudent(cells) && targets.every(({ column }) => parseMaximum(cells[column])))
  for (const { column } of targets) requireMaximum(maxima?.[column], table.path, table.header[column])
  return fillByStudent(table, gradebook, students, (row, cells) => {
    if (cells === maxima) return nothing
    const scores = targets.flatMap(({ column, lab }) => {
      const score = scoreOf(row, lab)
      return score === undefined ? [] : [{ column, score, isFixed: isExempt(cells[column]) }]
    })
    const open = scores.filter(({ isFixed }) => !isFixed)
    return {
      cells: new Map(open.map(({ column, score }) => [column, scaleScore(score, maxima?.[column], table.path)])),
      isKept: open.length < scores.length
    }
  })
}

/** A comment of an earlier run is replaced. A comment that the instructor has written or extended stays. */
const ownComment = /^\[Quorate: [^\]]*\]$/

const scoreAsWorksheet = (cells: readonly string[]): number => (findMoodleColumns(cells) === undefined ? 0 : 1)

/**
 * Fills the grades in a grading worksheet of a Moodle assignment. The times of modification stay, because Moodle uses
 * them to protect newer grades.
 * @throws call errors that say what the worksheet lacks
 */
export const fillMoodleWorksheet = (
  file: TableFile,
  gradebook: Gradebook,
  commentOn?: (row: GradebookRow) => string
): Filled => {
  // Excel may have saved the worksheet with semicolons, which older versions of Moodle do not read.
  const table = { ...cutAboveHeader(file, scoreAsWorksheet), delimiter: ',' }
  const { path, header } = table
  const columns = findMoodleColumns(header)
  if (columns === undefined) throw callError('moodle-columns', { path })
  const { grade, maximum, changeable, identifier, comment } = columns
  if (maximum < 0) throw callError('moodle-scale', { path })
  const students = findColumns(header, 'number', 'idNumber', 'username', 'email').filter((at) => at !== identifier)
  if (students.length === 0) throw callError('moodle-students', { path })
  for (const cells of table.rows) requireMaximum(cells[maximum], path, cells[identifier])
  return fillByStudent(table, gradebook, [students], (row, cells) => {
    const score = scoreOf(row, undefined)
    if (score === undefined) return nothing
    if (saysNo(cells[changeable])) return { ...nothing, isKept: true }
    const filled = new Map([[grade, scaleScore(score, cells[maximum], path)]])
    const written = cells[comment]?.trim() ?? ''
    if (commentOn && comment >= 0 && (written === '' || ownComment.test(written)))
      filled.set(comment, `[Quorate: ${commentOn(row)}]`)
    return { cells: filled, isKept: false }
  })
}

/** Lists the uploads that a worksheet of Moodle marks as late. Moodle has no such mark in the names of files. */
export const listLateInWorksheet = (
  file: TableFile
): readonly { readonly student: string; readonly status: string }[] => {
  const { header, rows } = cutAboveHeader(file, scoreAsWorksheet)
  const [[status = -1], [student = 0]] = [findColumns(header, 'status'), findColumns(header, 'fullName', 'email')]
  return rows
    .map((cells) => ({ student: cells[student] ?? '', status: cells[status] ?? '' }))
    .filter((upload) => lateStatuses.test(upload.status))
}

const brightspaceItem = /^(?<name>.*\S)\s+Points Grade\s*<Numeric\b.*?\bMaxPoints:(?<maximum>[\d.,]+)/

/**
 * Fills the numeric grade items in an export of Brightspace. An item that is named after a lab or the course gets the
 * matching grade, and the item named `item` gets the whole grade. @throws call error `brightspace-columns`
 */
export const fillBrightspace = (
  table: TableFile,
  gradebook: Gradebook,
  course: Course,
  item?: string,
  only?: readonly string[]
): Filled => {
  const items = table.header.flatMap((title, column) => {
    const { name, maximum } = brightspaceItem.exec(title.trim())?.groups ?? {}
    return name === undefined ? [] : [{ column, name, maximum }]
  })
  const targets = items.flatMap((one) => {
    const isNamed = toComparable(one.name) === toComparable(item ?? '')
    const meaning =
      item === undefined ? findColumnTarget(course, one.name, only) : isNamed ? { lab: undefined } : undefined
    return meaning === undefined ? [] : [{ ...one, ...meaning }]
  })
  const students = findColumns(table.header, 'number', 'username', 'email')
  if (targets.length === 0 || students.length === 0)
    throw callError('brightspace-columns', {
      path: table.path,
      found: items.map(({ name }) => name.slice(0, 80)).join(', ')
    })
  return fillByStudent(table, gradebook, [students], (row) => ({
    cells: new Map(
      targets.flatMap(({ column, lab, maximum }) => {
        const score = scoreOf(row, lab)
        return score === undefined ? [] : [[column, scaleScore(score, maximum, table.path)]]
      })
    ),
    isKept: false
  }))
}

/** The import is a table for Moodle, with the graded students who are not in that table. */
export interface MoodleImport {
  readonly text: string
  readonly absent: readonly string[]
}

/** Tells whether a spreadsheet would run a text. A number with its sign is no formula. */
const isFormula = (text: string): boolean => /^[=@\t\r+-]/.test(text) && !/^[+-]?[\d.,\s]+$/.test(text)

/**
 * Builds a table for Moodle's import of grades. Grades are in percent, because Moodle refuses grades above its maximum,
 * which is 100 by default. The table has only students with a grade, because one refused row ends the whole import. Ids
 * stay as they are, or Moodle would not know them. So without a roster, students whose submissions name a formula are
 * left out. @param item the name of the grade item
 */
export const buildMoodleImport = (
  { rows }: Gradebook,
  item: string,
  feedback: (score: Score) => string,
  hasRoster: boolean
): MoodleImport => {
  const graded = rows.flatMap((row) => {
    const score = scoreOf(row, undefined)
    return score === undefined ? [] : [{ enrolled: row.enrolled, score }]
  })
  const isSafe = ({ enrolled }: (typeof graded)[number]): boolean => hasRoster || !isFormula(enrolled.student)
  const written = graded.filter(isSafe).map(({ enrolled, score }) => {
    const { student, username = '', email = '' } = enrolled
    return [username, email, student, scaleScore(score, '100', ''), feedback(score)]
  })
  return {
    text: toCsv(['username', 'email', 'idnumber', `${item} (%)`, `${item} feedback`], written, { isForPrograms: true }),
    absent: graded.filter((one) => !isSafe(one)).map(({ enrolled }) => enrolled.student)
  }
}
