import { columnNames } from '../../i18n/column-names.ts'

/** Drops case, accents, spaces and punctuation from a column's name, so that `E-Mail` and `email` are equal. */
export const toColumnKey = (name: string): string =>
  name
    .normalize('NFKD')
    .replace(/[\u0300-\u036f]/g, '')
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N}#]+/gu, '')

/** Parses the keys in a text with `|` between the names. */
export const parseColumnKeys = (names: string): ReadonlySet<string> =>
  new Set(
    names
      .split('|')
      .map(toColumnKey)
      .filter((key) => key !== '')
  )

export type Meaning = keyof typeof columnNames

const byKey: ReadonlyMap<string, Meaning> = new Map(
  (Object.keys(columnNames) as Meaning[])
    .toReversed()
    .flatMap((meaning) => [...parseColumnKeys(columnNames[meaning])].map((key) => [key, meaning] as const))
)

export const findMeaning = (name: string): Meaning | undefined =>
  // A column for students and staff may have both names, with a slash between them.
  byKey.get(toColumnKey(name)) ?? byKey.get(toColumnKey(name.split(/[/／]/)[0] ?? ''))

/** Finds the numbers of the columns with these meanings, in the order of the meanings. */
export const findColumns = (header: readonly string[], ...wanted: readonly Meaning[]): readonly number[] => {
  const meanings = header.map(findMeaning)
  return wanted.flatMap((meaning) => meanings.flatMap((found, column) => (found === meaning ? [column] : [])))
}

/** Brightspace writes `#` before each id, so that a spreadsheet leaves it alone. */
export const stripHash = (id: string): string => id.replace(/^\s*#(?=[^#\s])/, '')
