import { callError } from '../../base/errors.ts'
import { leftStatuses, staffRoles, studentRoles, totalWords } from '../../i18n/column-names.ts'
import { findColumns, findMeaning, type Meaning, parseColumnKeys, stripHash, toColumnKey } from '../table/columns.ts'
import { findMoodleColumns } from '../table/moodle-columns.ts'
import { cutAboveHeader, type TableFile } from '../table/table-file.ts'
import { toComparable } from './names.ts'

export interface Enrolled {
  /** The learner passes this id to `submit --student`. */
  readonly student: string
  readonly name?: string | undefined
  readonly email?: string | undefined
  /** The student logs in to the learning platform with this name. */
  readonly username?: string | undefined
  /** This seed was assigned to the learner. */
  readonly seed?: string
  /** This public ssh key is for the desk of a class. */
  readonly sshKey?: string | undefined
}

/** A roster has the students of a class, and the column that their ids come from. */
export interface Roster {
  readonly path: string
  readonly students: readonly Enrolled[]
  readonly column: string
  /** These ids have several lines. */
  readonly repeated?: readonly string[]
  /** These lines were not taken for students. Each text shows why. */
  readonly leftOut?: readonly string[]
}

/**
 * These columns identify students, the best first. A school's number is better than an address, and an address is
 * better than a number that may belong to a platform or to the line.
 */
const identities: readonly Meaning[] = ['number', 'idNumber', 'identifier', 'username', 'email', 'id']

/** Tells how much a row looks like the header of a list of students. */
const headerScore = (cells: readonly string[]): number => {
  const known = new Set(cells.map(findMeaning).filter((meaning) => meaning !== undefined))
  const isHeader = [...identities, 'student' as const].some((meaning) => known.has(meaning))
  return isHeader ? known.size : 0
}

const shown = (header: readonly string[]): readonly string[] =>
  header
    .map((name) => name.trim())
    .filter((name) => name !== '')
    .map((name) => name.slice(0, 60))

/**
 * Reads the list of a class from the first of these tables that has a column that identifies students.
 * @param named the name of that column, if it has none of the usual names
 * @throws call error `roster-column` or `roster-twice`, which name the file and its columns
 */
export const parseRoster = (tables: readonly TableFile[], named?: string): Roster => {
  const isNamed = (cell: string): boolean => toColumnKey(cell) === toColumnKey(named ?? '') && toComparable(cell) !== ''
  const score = named === undefined ? headerScore : (cells: readonly string[]) => Number(cells.some(isNamed))
  const found = tables.map((table) => cutAboveHeader(table, score)).find(({ header }) => score(header) > 0)
  const [first] = tables
  if (found === undefined) {
    const path = first?.path ?? ''
    throw callError('roster-column', { path, named, columns: shown(first?.header ?? []) })
  }
  const column = named === undefined ? bestIdentity(found) : found.header.findIndex(isNamed)
  const { path, header } = found
  if (found.rows.length === 0) throw callError('roster-empty', { path })
  if (column === undefined) throw callError('roster-column', { path, named, columns: shown(header) })
  const entries = entriesIn(found, column)
  const leftOut = entries.filter((one) => typeof one === 'string')
  const enrolled = entries.filter((one) => typeof one !== 'string')
  const lines = [...Map.groupBy(enrolled, ({ student }) => toComparable(student)).values()]
  const repeated = lines.flatMap(([first, second]) => (first && second ? first.student : []))
  const students = mergeEntries(found, column, lines)
  return {
    path,
    students,
    column: (header[column] ?? '').trim(),
    ...(repeated.length > 0 && { repeated }),
    ...(leftOut.length > 0 && { leftOut })
  }
}

const cellIn = (cells: readonly string[], column: number | undefined): string =>
  cells[column ?? -1]?.normalize('NFC').trim() ?? ''

/** Finds the best column with a value for many students. Moodle exports its ID numbers even if they are all empty. */
const bestIdentity = (table: TableFile): number | undefined => {
  const { header, rows } = table
  const [student] = findColumns(header, 'student')
  const isWorksheet = findMoodleColumns(header) !== undefined
  const known = findColumns(header, ...identities.filter((meaning) => !(isWorksheet && meaning === 'identifier')))
  const ordered = student === undefined ? known : isIdentity(table, student) ? [student, ...known] : [...known, student]
  const filled = (column: number): number => rows.filter((cells) => cellIn(cells, column) !== '').length
  // Everybody has a name, and a number of the platform.
  const most = Math.max(1, ...known.filter((column) => findMeaning(header[column] ?? '') !== 'id').map(filled))
  return ordered.find((column) => filled(column) * 3 >= most)
}

/** Tells whether a column «Student» has numbers, not names. Most platforms put names there. */
const isIdentity = ({ header, rows }: TableFile, student: number): boolean => {
  if (findColumns(header, 'fullName', 'name', 'firstName', 'lastName').length > 0) return true
  if (findColumns(header, 'number', 'idNumber', 'id').length > 0) return false
  const names = rows.filter((cells) => /^[^\d@]*\p{L}[\s,][^\d@]*$/u.test(cellIn(cells, student)))
  return names.length * 2 <= rows.length
}

/** Makes the reader of names. A column «Name» beside a column for first names has last names, and vice versa. */
const nameIn = (header: readonly string[], identity: number): ((cells: readonly string[]) => string) => {
  const [full, first, last, any, student] = (['fullName', 'firstName', 'lastName', 'name', 'student'] as const).map(
    (meaning) => findColumns(header, meaning)[0]
  )
  if (full !== undefined) return (cells) => cellIn(cells, full)
  const [given, family] = [
    first ?? (last === undefined ? undefined : any),
    last ?? (first === undefined ? undefined : any)
  ]
  if (given !== undefined || family !== undefined) {
    return (cells) => {
      const parts = [cellIn(cells, given), cellIn(cells, family)]
      // Chinese, Japanese and Korean names begin with the family name, without a space.
      return parts.every((part) => /^[\p{Script=Han}\p{Script=Hangul}]+$/u.test(part))
        ? parts.toReversed().join('')
        : parts.join(' ').trim()
    }
  }
  return (cells) => cellIn(cells, any ?? (student === identity ? undefined : student))
}

const totals = parseColumnKeys(totalWords)

/** Tells whether an id is a word for a sum, perhaps with a number: `Total`, `Total enrolled: 2`, `2 students`. */
const isTotal = (id: string): boolean => {
  const words = id.normalize('NFKC').split(/[\s:=\d]+/u)
  const isSentence = /\p{L}\s*:|^\d+\s+\p{L}/u.test(id.normalize('NFKC'))
  return (
    isSentence || totals.has(toColumnKey(id)) || (!/^[a-z]+\d+$/i.test(id) && totals.has(toColumnKey(words[0] ?? '')))
  )
}

/** Tells whether a row is about the list and not about a student, such as a sum, or the date of the export. */
const isRemark = (cells: readonly string[], width: number, student: string, name: string): boolean => {
  const filled = cells.filter((cell) => cell.trim() !== '')
  const isLine = width > 1 && filled.length === 1 && /[:：]|\p{L}.*\s.*\d|\d\s.*\p{L}/u.test(student)
  // A student has a name with letters, if the list has names.
  return isLine || (isTotal(student) && (!/\p{L}/u.test(name) || name === student))
}

/** Canvas adds a student of its own to try things with, whose login is a long random number. */
const isTestStudent = (cells: readonly string[], name: string): boolean =>
  /^(?:student, test|test student)$/i.test(name) || cells.some((cell) => /^[0-9a-f]{40}$/.test(cell.trim()))

/** Lists the students, and a text for each line that has somebody or something else. */
const entriesIn = ({ header, rows }: TableFile, column: number): readonly (Enrolled | string)[] => {
  const nameOf = nameIn(header, column)
  const [email, username, seed, sshKey] = (['email', 'username', 'seed', 'sshKey'] as const).map(
    (meaning) => findColumns(header, meaning)[0]
  )
  const others = findColumns(header, 'username', 'email')
  const [roles, statuses] = [findColumns(header, 'role', 'status'), findColumns(header, 'status')]
  return rows.flatMap((cells): readonly (Enrolled | string)[] => {
    // Guests have an address, but no number of the school.
    const id = [column, ...others].map((one) => cellIn(cells, one)).find((found) => found !== '')
    // Programs that take a column for numbers write 123 as 123.0.
    const student = id && stripHash(id).replace(/^(\d+)\.0$/, '$1')
    if (student === undefined || !/[\p{L}\p{N}]/u.test(student)) return []
    const name = nameOf(cells)
    const textsOf = (columns: readonly number[]) => columns.map((one) => cellIn(cells, one))
    const why =
      textsOf(roles).find((role) => staffRoles.test(role) && !studentRoles.test(role)) ??
      textsOf(statuses).find((status) => leftStatuses.test(status))
    if (why !== undefined) return [`${student} ${name} (${why})`.slice(0, 100)]
    if (isRemark(cells, header.length, student, name) || isTestStudent(cells, name))
      return [`${student} ${name}`.trim().slice(0, 100)]
    const given = {
      name,
      email: cellIn(cells, email),
      username: stripHash(cellIn(cells, username)),
      seed: cellIn(cells, seed),
      sshKey: cellIn(cells, sshKey)
    }
    return [{ student, ...Object.fromEntries(Object.entries(given).filter(([, value]) => value !== '')) }]
  })
}

/** Makes one entry for each student. A registrar lists a student once for each of the student's sections. */
const mergeEntries = ({ path, header }: TableFile, column: number, lines: readonly Enrolled[][]): readonly Enrolled[] =>
  lines.map((own) => {
    const names = new Set(own.flatMap(({ name }) => (name === undefined ? [] : [toComparable(name)])))
    const one: Enrolled = Object.assign({}, ...own.toReversed())
    if (names.size > 1) {
      throw callError('roster-twice', {
        path,
        student: one.student.slice(0, 100),
        column: (header[column] ?? '').trim(),
        columns: shown(header)
      })
    }
    return one
  })

/** A learner may name a student of the roster in these ways. An earlier way wins over the later ways. */
const waysToName: readonly ((enrolled: Enrolled) => string | undefined)[] = [
  ({ student }) => student,
  ({ username }) => username,
  ({ email }) => email,
  ({ name }) => name
]

/** Finds the student that a typed name stands for, by id, user name, address or name. */
export type FindStudent = (typed: string) => Enrolled | undefined

/** A name that two students have in the same way finds neither student. */
export const createStudentFinder = (students: readonly Enrolled[]): FindStudent => {
  const known = new Map<string, Enrolled | undefined>()
  for (const nameOf of waysToName) {
    const named = Map.groupBy(students, (enrolled) => toComparable(nameOf(enrolled) ?? ''))
    named.delete('')
    for (const [name, [one, other]] of named) {
      if (!known.has(name)) known.set(name, other === undefined ? one : undefined)
    }
  }
  return (typed) => known.get(toComparable(typed))
}

/** Finds the only student whose id differs from a typed id by signs, or by leading zeros, which spreadsheets drop. */
export const createStudentGuesser = (students: readonly Enrolled[]): ((typed: string) => string | undefined) => {
  const bare = (id: string): string => toColumnKey(id).replace(/^0+/, '')
  const alike = Map.groupBy(students, ({ student }) => bare(student))
  return (typed) => {
    const [one, other] = alike.get(bare(typed)) ?? []
    return other === undefined ? one?.student : undefined
  }
}
