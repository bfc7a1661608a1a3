// This module makes the feedback for one student. Remarks on files and reasons of exceptions are for the instructor
// only.

import type { Course } from '../../course/course.ts'
import { findExam } from '../../course/grading/exam.ts'
import { maskValues } from '../../course/variables.ts'
import type { Language, Messages } from '../../i18n/messages.ts'
import type { LabGrade } from '../../progress/score/grade.ts'
import type { TitledPart } from '../../progress/score/parts.ts'
import { formatTime } from '../../render/html/page.ts'
import type { ComparedSubmission } from '../gradebook/compare.ts'
import { getHandInTime } from '../gradebook/counted.ts'
import { type GradebookRow, type GradedSubmission, isSetByHand, listAdjustments } from '../gradebook/gradebook.ts'
import { toComparable } from '../gradebook/names.ts'
import { findUpload, type Upload } from '../platforms/uploads.ts'
import type { GradeDocument } from './document.ts'
import { type LabOnPage, renderGradePage } from './html.ts'
import { unpackJson } from './packed.ts'
import { describeDeductions } from './words.ts'

export interface FeedbackContext extends Language {
  readonly course: Course
  readonly parts: readonly TitledPart[]
  readonly at: string
}

/** Probes mask only the secrets whose place they know. A password may also be in any other line or course text. */
const readWithoutSecrets = (
  { document, regraded: { values, examValues = {} } }: GradedSubmission,
  { file }: Course
): GradeDocument | undefined => {
  if (document === undefined) return undefined
  const json = unpackJson(document)
  const secrets = [values, ...Object.values(examValues)].flatMap((own) => {
    const shown = maskValues(own, file.variables, 'secrets')
    return Object.entries(own).flatMap(([name, value]) =>
      shown[name] !== value && json.includes(String(value)) ? String(value) : []
    )
  })
  const mask = (_key: string, value: unknown): unknown =>
    typeof value === 'string' ? secrets.reduce((text, secret) => text.replaceAll(secret, '***'), value) : value
  return JSON.parse(json, secrets.length > 0 ? mask : undefined)
}

/** Renders the page for a file without a grade. The page names nobody, as only the file's name tells the sender. */
export const renderUngradedPage = ({ findings }: ComparedSubmission, context: FeedbackContext): string => {
  const { course, messages, locale, at } = context
  const words = messages.homework.page
  const note = findings.some(({ code }) => code === 'rejected') ? words.rejected : words.unreadable
  const date = formatTime(at, locale, course.file.grading?.timeZone)
  return renderGradePage(
    { student: undefined, course: course.file.title[locale], date, notes: [note], labs: [] },
    context
  )
}

export const renderFeedbackPage = (row: GradebookRow, context: FeedbackContext): string => {
  if (row.ungraded) return renderUngradedPage(row.ungraded, context)
  const { course, parts, messages, locale, at } = context
  const words = messages.homework.page
  const time = (moment: string): string => formatTime(moment, locale, course.file.grading?.timeZone)
  const titleOf = (lab: string): string => parts.find(({ id }) => id === lab)?.title ?? lab
  const documents = new Map([...new Set(row.sources?.values())].map((file) => [file, readWithoutSecrets(file, course)]))
  const withTexts = (lab: LabGrade): LabOnPage => {
    const bare = { ...lab, title: titleOf(lab.id), hints: {}, items: [] }
    // The file may be another student's work, and does not explain these points.
    if (isSetByHand(row, lab.id)) return { ...bare, notes: [words.byHand] }
    const source = row.sources?.get(lab.id)
    if (source === undefined) return bare
    const hasWrongAnswer = lab.items.some(({ outcome }) => outcome === 'wrong')
    const rule = findExam(course, lab.id) ? words.lastAnswerCounts : words.firstAnswerCounts
    return {
      ...bare,
      ...documents.get(source)?.labs.find(({ id }) => id === lab.id),
      notes: [words.handedIn(time(getHandInTime(source))), ...(hasWrongAnswer ? [rule] : [])]
    }
  }
  const exceptions = listAdjustments(row).flatMap((entry) => {
    if (entry.kind === 'due') return words.due({ lab: titleOf(entry.lab), due: time(entry.due) })
    return entry.kind === 'excused' ? words.excused(titleOf(entry.lab)) : []
  })
  const {
    standing,
    enrolled: { name, student }
  } = row
  const labs = standing === 'graded' ? (row.grade?.labs.map(withTexts) ?? []) : []
  return renderGradePage(
    {
      student: name === undefined ? student : `${name} (${student})`,
      course: course.file.title[locale],
      date: time(at),
      notes: standing === 'withheld' || standing === 'missing' ? [words.noGrade] : exceptions,
      labs: labs.filter(({ id }) => row.graded.includes(id)),
      missing: labs.filter(({ id }) => !row.graded.includes(id))
    },
    context
  )
}

/** Formats one line for a platform's table. The line has only numbers and our words, as Moodle shows it as HTML. */
export const formatShortComment = (row: GradebookRow, messages: Messages): string => {
  const { labs = [], credit = 0, possible = 0 } = row.grade ?? {}
  const judged = labs.filter(({ id }) => !isSetByHand(row, id))
  const lost = Map.groupBy(
    judged.flatMap(({ items }) => items).filter((item) => item.points < item.possible),
    ({ kind }) => kind
  )
  return messages.check.statements([
    messages.grade.of({ credit, possible }),
    ...[...lost].map(([kind, items]) => messages.homework.lostIn[kind](items.length)),
    ...describeDeductions(messages, judged),
    ...(judged.length < labs.length ? [messages.grade.class.byHand] : [])
  ])
}

/** Finds the upload whose account gets the page. Returns undefined if the page could reach somebody else. */
const findRecipient = ({ file, files, ungraded }: GradebookRow): Upload | undefined =>
  files.some(({ findings }) => findings.some(({ code }) => code === 'other-account'))
    ? undefined
    : findUpload(file ?? ungraded?.file ?? files[0]?.file ?? '')

/** Gives each student's page a path. No two paths are the same, even on a disk that ignores case. */
export const nameFeedback = (rows: readonly GradebookRow[]): ReadonlyMap<GradebookRow, string> => {
  const taken = new Set<string>()
  return new Map(
    rows.map((row) => {
      // Without underscores and spaces, no platform takes an id for one of its own names.
      const id = [...row.enrolled.student.replace(/[^\p{L}\p{N}]+/gu, '-')].slice(0, 50).join('')
      const base = findRecipient(row)?.feedback ?? `feedback-${id}`
      let name = base
      for (let number = 2; taken.has(toComparable(name)); number += 1) name = `${base}-${number}`
      taken.add(toComparable(name))
      return [row, `${name}.html`]
    })
  )
}

/** Tells the instructor which pages would not reach their students by one upload. */
export const adviseOnUpload = (
  rows: readonly GradebookRow[],
  isArchive: boolean,
  { homework: words }: Messages
): readonly string[] => {
  const pages = rows.map((row) => ({
    student: row.enrolled.student,
    standing: row.standing,
    upload: findRecipient(row)
  }))
  const named = pages.flatMap(({ student, upload }) => (upload ? { student, ...upload } : []))
  if (named.length === 0) return isArchive ? [words.noPlatformNames] : []
  const unmatched = pages.filter(({ standing, upload }) => standing === 'graded' && upload === undefined)
  // A platform takes only the pages of the assignment that the archive is uploaded to.
  const [main, ...others] = [...Map.groupBy(named, ({ download }) => download)].toSorted(
    ([, one], [, other]) => other.length - one.length
  )
  return [
    ...(unmatched.length > 0 ? [words.unmatched(unmatched.map(({ student }) => student))] : []),
    ...others.map(([download, same]) =>
      words.otherDownload({ download, main: main?.[0] ?? '', students: same.map(({ student }) => student) })
    ),
    ...(named.some(({ platform }) => platform === 'canvas') ? [words.canvasRenames] : [])
  ]
}
