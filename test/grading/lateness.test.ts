import { describe, expect, it } from 'vitest'
import { describeLateness } from '../../src/grading/platforms/write-table.ts'
import { parseTable } from '../../src/grading/table/table-file.ts'
import { en } from '../../src/i18n/en/index.ts'

const notesOn = (status: string, column = 'Status'): readonly string[] =>
  describeLateness(
    parseTable('w.csv', Buffer.from(`Identifier,Full name,${column},Grade,Maximum grade\n1,Ann,${status},,10\n`)),
    en
  )

describe('a worksheet of Moodle', () => {
  it.each([
    '2 hours late',
    '2 Stunden später',
    '2 小时之后',
    '2 hores tard',
    '2 uren laat',
    "'2 horas' atrasado",
    '2 saat sonrası',
    'Muộn 2 giờ',
    'Срок выполнения закончился 2 час. назад'
  ])('marks an upload as late with «%s»', (words) => {
    expect(notesOn(`Submitted - ${words} - Graded`)).toEqual([expect.stringContaining('upload of Ann as late')])
  })

  it.each([
    'Submitted for grading - Graded',
    'No submission - Assignment is overdue by: 2 days',
    'Pas de travail remis - Le devoir est en retard de 2 jours',
    'Submitted for grading - Extension granted until: 2 March 2027'
  ])('gets no note for «%s»', (status) => {
    expect(notesOn(status)).toEqual([])
  })

  it('gets a note if its word for a late upload, or its column for the status, is unknown', () => {
    expect(notesOn('Inskickad - 2 timmar för sent')).toEqual([expect.stringMatching(/cannot tell whether .*: Ann\./)])
    expect(notesOn('x', 'Κατάσταση')).toEqual([expect.stringContaining('no column for the status')])
  })
})
