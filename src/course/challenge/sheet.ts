import { join } from 'node:path'
import { callError } from '../../base/errors.ts'
import type { Language, Locale } from '../../i18n/messages.ts'
import type { CourseLab, Lesson } from '../course.ts'
import { parseLesson, readInLanguage } from '../lesson/lesson.ts'
import { findBuildMinutes } from './challenge.ts'
import { formatComplaints } from './repairs.ts'

export const getSheetFile = (lab: Pick<CourseLab, 'folder'>, locale: Locale): string =>
  join(lab.folder, `sheet.${locale}.md`)

/** This folder of a lab has the programs and the reference pages that a challenge puts on the controllers. */
export const suppliesFolder = 'supplies'

/** This pattern matches the end of a heading such as `### Accounts {#accounts}`. */
const taskMark = /(?<=^###[ \t].*)[ \t]\{#([^{}\n]*)\}[ \t]*$/m

/** Splits a sheet into parts. Each part begins with a heading of the third level, which may name a task. */
export const splitSheet = (text: string): readonly { readonly task: string | undefined; readonly text: string }[] =>
  text.split(/^(?=###[ \t])/m).map((part) => ({ task: taskMark.exec(part)?.[1], text: part.replace(taskMark, '') }))

/** Selects the whole sheet, or for a build of one task the part of that task and the parts without a task. */
export const selectSheetText = (text: string, builtTask: string | undefined): string =>
  splitSheet(text)
    .flatMap((part) => (builtTask === undefined || (part.task ?? builtTask) === builtTask ? part.text : []))
    .join('')

/** The sheet has the form of a lesson, because it is shown in the lesson's place. @throws call error `no-challenge` */
export const readSheet = async (lab: CourseLab, language: Language): Promise<Lesson> => {
  const { locale, messages } = language
  const { builtTask, challenge, complaints = [] } = lab
  const written = await readInLanguage((other) => getSheetFile(lab, other), locale).catch((error: unknown) => {
    throw callError('no-challenge', { lab: lab.id, isRepair: false, others: [] }, error)
  })
  const minutes = challenge === 'repair' ? undefined : findBuildMinutes(lab, builtTask)
  const text = selectSheetText(written, builtTask)
  const time = minutes && messages.challenge.sheetTime({ minutes, isOneTask: builtTask !== undefined })
  const { title: noticed, rightState } = messages.challenge.complaint
  const opening = [
    ...(time ? [`*${time}*`] : []),
    ...(complaints.length > 0 ? [`### ${noticed}`, formatComplaints(complaints, language), `### ${rightState}`] : [])
  ]
  return parseLesson(text.replace(/^# .*$/m, (title) => [title, ...opening].join('\n\n')))
}
