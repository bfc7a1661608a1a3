import { keepEarlierFile, writeOut } from '../../base/files/out-file.ts'
import type { Messages } from '../../i18n/messages.ts'
import type { Counts } from '../gradebook/counted.ts'
import { type FileContent, readBounded, readSubmission } from '../gradebook/intake.ts'

const claimOf = (
  file: string,
  content: FileContent
): { readonly labs: string; readonly points: number } | undefined => {
  const submission = readSubmission(file, content)
  return submission && { labs: submission.labs.join(), points: submission.claimed.credit }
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
  const copy = await keepEarlierFile(file)
  const notes: string[] = []
  if (copy !== undefined) {
    notes.push(handIn.keptEarlier(copy))
    const [before, now] = [claimOf(copy, readBounded(copy)), claimOf(file, content)]
    if (before && before.labs === now?.labs && before.points > now.points && counts === 'newest')
      notes.push(handIn.lower({ file: copy, points: before.points }))
  }
  await writeOut(file, content)
  return notes
}
