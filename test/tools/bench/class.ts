// A class that has handed in, made of recordings, for `npm run bench`.

import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { packSubmission } from '../../../src/grading/submission/seal.ts'
import { honest, newKey } from '../../grading/handed-in.ts'

/** Writes the submissions of so many students into a folder. */
export const handIn = async (folder: string, students: number): Promise<void> => {
  mkdirSync(folder, { recursive: true })
  for (let number = 1; number <= students; number += 1) {
    const student = `s-${number}`
    writeFileSync(join(folder, `${student}.quorate`), packSubmission(await honest(student), newKey()))
  }
}
