import { join } from 'node:path'
import { callError } from '../../common/errors.ts'
import type { Locale } from '../../i18n/messages.ts'
import type { CourseLab, Lesson } from '../course.ts'
import { parseLesson, readInLanguage } from '../lesson/lesson.ts'

export const sheetFile = (lab: Pick<CourseLab, 'folder'>, locale: Locale): string =>
  join(lab.folder, `sheet.${locale}.md`)

/** The sheet has the form of a lesson, because it is shown in the lesson's place. @throws call error `no-challenge` */
export const readSheet = async (lab: CourseLab, locale: Locale): Promise<Lesson> => {
  try {
    return parseLesson(await readInLanguage((language) => sheetFile(lab, language), locale))
  } catch (error) {
    throw callError('no-challenge', { lab: lab.id, isRepair: false, others: [] }, error)
  }
}
