// This module finds the uploads that a worksheet of Moodle marks as late. Moodle has no such mark in names of files.

import { lateStatuses, otherTimedStatuses } from '../../i18n/column-names.ts'
import { findColumns } from '../table/columns.ts'
import { cutWorksheet } from '../table/moodle-columns.ts'
import type { TableFile } from '../table/table-file.ts'

interface UploadStatus {
  readonly student: string
  readonly status: string
}

export interface Lateness {
  readonly late: readonly UploadStatus[]
  /** These statuses name a time in words that Quorate does not know, so these uploads may be late. */
  readonly unread: readonly UploadStatus[]
}

/** Moodle joins the parts of a status with dashes. In every language, the part for a late upload has a number. */
const listTimedParts = ({ status }: UploadStatus): readonly string[] =>
  status
    .split(' - ')
    .slice(1)
    .filter((part) => /\p{Nd}/u.test(part) && !otherTimedStatuses.test(part))

const isLate = (upload: UploadStatus): boolean => listTimedParts(upload).some((part) => lateStatuses.test(part))

/** @returns undefined if no column of the worksheet is known as the status */
export const findLateness = (file: TableFile): Lateness | undefined => {
  const { header, rows } = cutWorksheet(file)
  const [[status], [student = 0]] = [findColumns(header, 'status'), findColumns(header, 'fullName', 'email')]
  if (status === undefined) return undefined
  const timed = rows
    .map((cells) => ({ student: cells[student] ?? '', status: cells[status] ?? '' }))
    .filter((upload) => listTimedParts(upload).length > 0)
  return { late: timed.filter(isLate), unread: timed.filter((upload) => !isLate(upload)) }
}
