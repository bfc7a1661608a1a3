import { isDeepStrictEqual } from 'node:util'
import { callError } from '../../base/errors.ts'
import { remember } from '../../base/remember.ts'
import type { Course } from '../../course/course.ts'
import { listPartNames, selectParts } from '../../course/grading/parts.ts'
import { locales } from '../../i18n/messages.ts'
import { findLabGrade, type Gradebook, type GradebookRow, isSetByHand } from '../gradebook/gradebook.ts'
import { toComparable } from '../gradebook/names.ts'
import { findColumns, stripHash, toColumnKey } from '../table/columns.ts'
import { toCsv } from '../table/csv.ts'
import { cutWorksheet, findMoodleColumns, saysNo } from '../table/moodle-columns.ts'
import { findDecimalSign, listReadings } from '../table/numbers.ts'
import { cutAboveHeader, fillTable, type TableFile } from '../table/table-file.ts'
import { readMaximum, type Score, scaleScore } from './maximum.ts'

/**
 * This module fills grades into tables that a learning platform exported. Everything else stays unchanged, because the
 * platform would create new students or assignments for unknown names. Withheld grades are left out.
 */

/** Returns the score of a student for one lab, or for all labs of the gradebook. */
const scoreOf = (row: GradebookRow, lab: string | undefined): Score | undefined => {
  if (row.standing !== 'graded' && (lab === undefined || !isSetByHand(row, lab))) return undefined
  return lab === undefined ? row.grade : findLabGrade(row, lab)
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

/** The table had another grade in this cell. */
interface ReplacedGrade {
  readonly student: string
  readonly column: string
  readonly before: string
  readonly after: string
}

export interface Filled {
  readonly table: TableFile
  readonly isChanged: boolean
  readonly replaced: readonly ReplacedGrade[]
  /** These graded students are not in the table. */
  readonly absent: readonly string[]
  /** The cells of these students stay as they are, because the instructor excused them or locked the grade. */
  readonly kept: readonly string[]
}

interface NewCells {
  /** The key of both maps is the column. */
  readonly grades: ReadonlyMap<number, string>
  readonly comments?: ReadonlyMap<number, string>
  /** The value is true if a cell stays as it is, although there is a grade for the cell. */
  readonly isKept: boolean
}

const nothing: NewCells = { grades: new Map(), isKept: false }

/** A platform exports the grade `9` again as `9.00`. */
const isSameGrade = (before: string, after: string): boolean =>
  listReadings(before).some(({ value }) => value === listReadings(after)[0]?.value)

/** Brightspace writes the properties of a grade item behind its name. */
const nameColumn = (title: string): string => (brightspaceItem.exec(title.trim())?.groups?.['name'] ?? title).trim()

const listCells = ({ rows }: TableFile, columns: readonly number[]): readonly string[] =>
  rows.flatMap((cells) => columns.map((column) => cells[column] ?? ''))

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
  const replaced = filled.flatMap(({ grades }, index) =>
    [...grades].flatMap(([column, after]) => {
      const [student = '', before = ''] = [found[index]?.enrolled.student, table.rows[index]?.[column]?.trim()]
      if (before === '' || isSameGrade(before, after)) return []
      return { student, column: nameColumn(table.header[column] ?? ''), before, after }
    })
  )
  const result = fillTable(
    table,
    (_, index) => new Map([...(filled[index]?.grades ?? []), ...(filled[index]?.comments ?? [])])
  )
  return {
    table: result,
    isChanged: !isDeepStrictEqual(result.rows, table.rows),
    replaced,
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

const isAssignment = (title: string): boolean => assignmentTitle.test(title.normalize('NFKC').trim())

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
    const found = table.header.filter(isAssignment)
    throw callError('canvas-columns', { path: table.path, found: found.map((title) => title.trim().slice(0, 80)) })
  }
  const isOfStudent = (cells: readonly string[]): boolean =>
    students.flat().some((at) => (cells[at] ?? '').trim() !== '')
  const maxima =
    table.rows.find((cells) => cells.some((cell) => toComparable(cell) === 'points possible')) ??
    table.rows.find(
      (cells) => !isOfStudent(cells) && targets.every(({ column }) => listReadings(cells[column] ?? '').length > 0)
    )
  const assignments = table.header.flatMap((title, column) => (isAssignment(title) ? column : []))
  const decimalSign = findDecimalSign(listCells(table, assignments))
  const scaled = targets.map(({ column, lab }) => {
    const where = { path: table.path, place: table.header[column] ?? '' }
    const evidence = { decimalSign, grades: listCells(table, [column]) }
    return { column, lab, maximum: readMaximum(maxima?.[column] ?? '', evidence, where) }
  })
  return fillByStudent(table, gradebook, students, (row, cells) => {
    if (cells === maxima) return nothing
    const scores = scaled.flatMap(({ column, lab, maximum }) => {
      const score = scoreOf(row, lab)
      return score === undefined
        ? []
        : [{ column, grade: scaleScore(score, maximum), isFixed: isExempt(cells[column]) }]
    })
    const open = scores.filter(({ isFixed }) => !isFixed)
    return {
      grades: new Map(open.map(({ column, grade }) => [column, grade])),
      isKept: open.length < scores.length
    }
  })
}

/** A comment of an earlier run is replaced. A comment that the instructor has written or extended stays. */
const ownComment = /^\[Quorate: [^\]]*\]$/

/** No site of Moodle can allow a higher maximum, so `100.000` in a worksheet means 100. */
const highestInMoodle = 10_000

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
  const table = { ...cutWorksheet(file), delimiter: ',' }
  const { path, header } = table
  const columns = findMoodleColumns(header)
  if (columns === undefined) throw callError('moodle-columns', { path })
  const { grade, maximum, changeable, identifier, comment } = columns
  if (maximum < 0) throw callError('moodle-scale', { path })
  const students = findColumns(header, 'number', 'idNumber', 'username', 'email').filter((at) => at !== identifier)
  if (students.length === 0) throw callError('moodle-students', { path })
  const decimalSign = findDecimalSign(listCells(table, [grade, maximum]))
  const evidence = { decimalSign, highest: highestInMoodle, grades: listCells(table, [grade]) }
  // The rows have the same maximum, and reading a maximum may look at all rows.
  const maximumOf = remember(
    (cells: readonly string[]) => readMaximum(cells[maximum] ?? '', evidence, { path, place: cells[identifier] ?? '' }),
    (cells) => cells[maximum] ?? ''
  )
  for (const cells of table.rows) maximumOf(cells)
  const filled = fillByStudent(table, gradebook, [students], (row, cells) => {
    const score = scoreOf(row, undefined)
    if (score === undefined) return nothing
    if (saysNo(cells[changeable])) return { ...nothing, isKept: true }
    const written = cells[comment]?.trim() ?? ''
    const isFree = comment >= 0 && (written === '' || ownComment.test(written))
    return {
      grades: new Map([[grade, scaleScore(score, maximumOf(cells))]]),
      comments: new Map(commentOn && isFree ? [[comment, `[Quorate: ${commentOn(row)}]`]] : []),
      isKept: false
    }
  })
  return { ...filled, isChanged: filled.isChanged || table.delimiter !== file.delimiter }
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
    const { name, maximum = '' } = brightspaceItem.exec(title.trim())?.groups ?? {}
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
  // A spreadsheet rewrites the numbers in cells, but not in titles. So only the titles show the sign of a maximum.
  const decimalSign = findDecimalSign(
    table.header.flatMap((title) => title.match(/(?<=(?:MaxPoints|Weight):)[\d.,]+/g) ?? [])
  )
  const scaled = targets.map(({ column, lab, name, maximum }) => {
    const evidence = { decimalSign, grades: listCells(table, [column]) }
    return { column, lab, maximum: readMaximum(maximum, evidence, { path: table.path, place: name }) }
  })
  return fillByStudent(table, gradebook, [students], (row) => ({
    grades: new Map(
      scaled.flatMap(({ column, lab, maximum }) => {
        const score = scoreOf(row, lab)
        return score === undefined ? [] : [[column, scaleScore(score, maximum)]]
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
    return [username, email, student, scaleScore(score, { value: 100, decimalSign: '.' }), feedback(score)]
  })
  return {
    text: toCsv(['username', 'email', 'idnumber', `${item} (%)`, `${item} feedback`], written, { isForPrograms: true }),
    absent: graded.filter((one) => !isSafe(one)).map(({ enrolled }) => enrolled.student)
  }
}
