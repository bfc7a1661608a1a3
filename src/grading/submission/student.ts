import * as z from 'zod'
import { callError } from '../../base/errors.ts'
import { readJson, writeJson } from '../../progress/store/files.ts'
import type { Home } from '../../progress/store/home.ts'
import { studentId } from './submission.ts'

export const studentSchema = z.object({ version: z.literal(1), id: studentId })

/** @throws call error `student-name` */
export const parseStudent = (typed: string): string => {
  const student = studentId.safeParse(typed.normalize('NFC').trim()).data
  if (student === undefined) throw callError('student-name', {})
  return student
}

/** Reads the student's id from the last hand-in. If the file is damaged, the learner is asked again. */
export const readStudent = async (home: Home): Promise<string | undefined> =>
  (await readJson(home.student, studentSchema).catch(() => undefined))?.id

export const writeStudent = (home: Home, id: string): Promise<void> => writeJson(home.student, { version: 1, id })

/** Makes a name such as `s123-galera.quorate`, which every file system accepts. */
export const makeSubmissionFileName = (student: string, parts: readonly string[]): string => {
  const safe = (text: string): string =>
    Array.from(text.replace(/[^\p{L}\p{N}-]+|^-/gu, '_'))
      .slice(0, 40)
      .join('')
  return `${safe(student)}-${safe(parts.join('-'))}.quorate`
}
