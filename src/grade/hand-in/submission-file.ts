import { existsSync } from 'node:fs'
import { readFile, stat } from 'node:fs/promises'
import { extname } from 'node:path'
import { writeOut } from '../../common/out-file.ts'
import type { Messages } from '../../i18n/messages.ts'
import type { Counts } from '../gradebook/counted.ts'
import { unpackSubmission } from '../submission/seal.ts'

const claimOf = (content: Buffer): { readonly labs: string; readonly points: number } | undefined => {
  const opened = unpackSubmission(content)
  return typeof opened === 'string'
    ? undefined
    : { labs: opened.submission.labs.join(), points: opened.submission.claimed.credit }
}

/**
 * Writes a submission. A file of that name is first copied to `NAME.earlier-1` (or the next number), with its ending.
 * @returns what the learner has to know about that file
 */
export const writeSubmissionFile = async (
  file: string,
  content: Buffer,
  { handIn }: Messages,
  counts: Counts | undefined
): Promise<readonly string[]> => {
  const found = await stat(file).catch(() => undefined)
  const notes: string[] = []
  if (found?.isFile() && found.size > 0 && !file.startsWith('/dev/')) {
    const ending = extname(file)
    const nameWith = (number: number): string =>
      `${file.slice(0, file.length - ending.length)}.earlier-${number}${ending}`
    let number = 1
    while (existsSync(nameWith(number))) number += 1
    const earlier = await readFile(file)
    await writeOut(nameWith(number), earlier)
    notes.push(handIn.keptEarlier(nameWith(number)))
    const [before, now] = [claimOf(earlier), claimOf(content)]
    if (before && before.labs === now?.labs && before.points > now.points && counts === 'newest')
      notes.push(handIn.lower({ file: nameWith(number), points: before.points }))
  }
  await writeOut(file, content)
  return notes
}
