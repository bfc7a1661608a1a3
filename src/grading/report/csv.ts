import type { Messages } from '../../i18n/messages.ts'
import { toCsv } from '../table/csv.ts'
import type { GradeDocument } from './document.ts'
import { explainLostCredit } from './words.ts'

/** The column names are for programs, and are the same in every language. */
const columns = [
  'student',
  'lab',
  'task',
  'kind',
  'id',
  'title',
  'outcome',
  'points',
  'possible',
  'credit',
  'why',
  'hints',
  'revealed'
]

/** Formats a grade as CSV, with a row for each check and question. */
export const formatGradeCsv = ({ student = '', labs }: GradeDocument, messages: Messages): string =>
  toCsv(
    columns,
    labs.flatMap(({ id: lab, items, hints }) =>
      items.map((item) => [
        student,
        lab,
        item.task ?? '',
        item.kind,
        item.id,
        item.title,
        item.outcome,
        item.points,
        item.possible,
        item.credit,
        explainLostCredit(messages, item).join('; '),
        hints[item.task ?? ''] ?? 0,
        item.revealed ? 'yes' : ''
      ])
    )
  )
