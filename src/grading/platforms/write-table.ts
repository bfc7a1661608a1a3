// This module writes the filled tables of learning platforms, and says what has changed in them.

import { keepEarlierFile, writeOut } from '../../base/files/out-file.ts'
import type { Messages } from '../../i18n/messages.ts'
import { formatTableFile, type TableFile } from '../table/table-file.ts'
import { findLateness } from './lateness.ts'
import type { Filled } from './platforms.ts'

export interface WrittenTable extends Filled {
  /** This file has the table as it was before. A table in which no cell changes needs no copy. */
  readonly copy: string | undefined
}

export const writeFilledTable = async (filled: Filled): Promise<WrittenTable> => {
  const { table, isChanged } = filled
  const copy = isChanged ? await keepEarlierFile(table.path) : undefined
  if (isChanged) await writeOut(table.path, formatTableFile(table))
  return { ...filled, copy }
}

export const describeLateness = (worksheet: TableFile, { grade: words }: Messages): readonly string[] => {
  const [file, lateness] = [worksheet.path, findLateness(worksheet)]
  if (lateness === undefined) return [words.noStatusColumn({ file })]
  const { late, unread } = lateness
  const students = unread.map(({ student }) => student)
  return [
    ...late.map((upload) => words.lateInWorksheet({ file, ...upload })),
    ...unread.slice(0, 1).map(({ status }) => words.unreadStatus({ file, status, students }))
  ]
}
