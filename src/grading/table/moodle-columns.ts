import { moodleNames } from '../../i18n/moodle-names.ts'
import { parseColumnKeys, toColumnKey } from './columns.ts'
import { cutAboveHeader, type TableFile } from './table-file.ts'

type MoodleColumn = keyof typeof moodleNames

const keys = Object.fromEntries(
  Object.entries(moodleNames).map(([part, names]) => [part, parseColumnKeys(names)])
) as Readonly<Record<MoodleColumn, ReadonlySet<string>>>

/** The columns of a grading worksheet are given by number. A missing column has -1. */
export interface MoodleColumns {
  readonly identifier: number
  readonly grade: number
  readonly maximum: number
  readonly scale: number
  readonly comment: number
  readonly changeable: number
}

/** Finds the columns of Moodle's grading worksheet, in any language. @returns undefined for another table */
export const findMoodleColumns = (header: readonly string[]): MoodleColumns | undefined => {
  const at = (part: MoodleColumn): number => header.findIndex((name) => keys[part].has(toColumnKey(name)))
  const found = {
    identifier: at('identifier'),
    grade: at('grade'),
    maximum: at('maximum'),
    scale: at('scale'),
    comment: at('comment'),
    changeable: at('changeable')
  }
  const { identifier, grade, maximum, scale } = found
  return identifier < 0 || grade < 0 || Math.max(maximum, scale) < 0 ? undefined : found
}

/** Drops the rows above the header of a worksheet. */
export const cutWorksheet = (file: TableFile): TableFile =>
  cutAboveHeader(file, (cells) => (findMoodleColumns(cells) === undefined ? 0 : 1))

/** Tells whether a cell of the column «Grade can be changed» says no. */
export const saysNo = (cell: string | undefined): boolean => keys.no.has(toColumnKey(cell ?? ''))
