// `class exam` keeps the submissions of an exam in the home, so that they outlive the servers.

import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { writeOut } from '../../base/files/out-file.ts'
import { findSubmissionFiles } from '../../grading/submission/file-for.ts'
import type { Home } from '../../progress/store/home.ts'
import type { ClassMember } from '../store.ts'

export const getExamGradesFolder = (home: Home, exam: string): string => join(home.folder, 'class', 'exams', exam)

/** Lists the submissions of a learner in a folder, and names the next file. */
export const findLearnerFiles = (
  folder: string,
  { student, id }: ClassMember
): ReturnType<typeof findSubmissionFiles> =>
  findSubmissionFiles(join(folder, `${student.replace(/[^\p{L}\p{N}@_-]/gu, '_').slice(0, 50)}-${id}`))

/** Gives a folder those kept submissions of a learner's exam that the folder lacks. @returns the new files */
export const copyExamGrades = async (
  home: Home,
  learner: ClassMember,
  exam: string,
  out: string
): Promise<readonly string[]> => {
  const copies: string[] = []
  for (const file of (await findLearnerFiles(getExamGradesFolder(home, exam), learner)).earlier) {
    const [kept, { earlier, next }] = await Promise.all([readFile(file), findLearnerFiles(out, learner)])
    const present = await Promise.all(earlier.map((other) => readFile(other)))
    if (present.some((content) => content.equals(kept))) continue
    await writeOut(next, kept)
    copies.push(next)
  }
  return copies
}
