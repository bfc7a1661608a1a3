// This module handles the files that could not be read, or were rejected. Only their names tell whose they are.

import { findUpload } from '../platforms/uploads.ts'
import type { ComparedSubmission } from './compare.ts'
import { toComparable } from './names.ts'
import type { Enrolled } from './roster.ts'

const wordsOf = (text: string): readonly string[] => toComparable(text).match(/[\p{L}\p{N}]+/gu) ?? []

/** Canvas writes Ada Lovelace as `lovelaceada`, so a name may begin at any of its words. */
const spellingsOf = (name: string): readonly string[] => {
  const words = wordsOf(name)
  return words.map((_, first) => [...words.slice(first), ...words.slice(0, first)].join(''))
}

/** Finds the only student with the uploader's name, or else the only student whose id is in the file's name. */
const findSender = (file: string, students: readonly Enrolled[]): Enrolled | undefined => {
  const upload = findUpload(file)
  const name = wordsOf(upload?.name ?? '').join('')
  const named = students.filter((enrolled) => spellingsOf(enrolled.name ?? '').includes(name))
  // The platform's own numbers are no ids of students.
  const ownName = (file.split(/[/\\]/).at(-1) ?? '').replace(upload?.feedback.replace(/feedback$/, '') ?? '', '')
  const words = ` ${wordsOf(ownName).join(' ')} `
  const [sender, other] =
    named.length > 0 ? named : students.filter(({ student }) => words.includes(` ${wordsOf(student).join(' ')} `))
  return other === undefined ? sender : undefined
}

/** Finds one ungraded file for each account that has no graded file in the same download. */
export const findUngraded = (judged: readonly ComparedSubmission[]): readonly ComparedSubmission[] => {
  const accountOf = (file: string): string => {
    const upload = findUpload(file)
    return upload ? `${upload.download}/${upload.account}` : file
  }
  const graded = new Set(judged.flatMap(({ kind, file }) => (kind === 'graded' ? accountOf(file) : [])))
  const alone = judged.filter(({ kind, file }) => kind === 'refused' && !graded.has(accountOf(file)))
  return [...new Map(alone.map((one) => [accountOf(one.file), one])).values()]
}

/** Maps students to their ungraded files. These students would otherwise seem to have sent nothing. */
export const mapUngradedFiles = (
  students: readonly Enrolled[],
  judged: readonly ComparedSubmission[]
): ReadonlyMap<Enrolled | undefined, ComparedSubmission> =>
  new Map(findUngraded(judged).map((one) => [findSender(one.file, students), one]))
