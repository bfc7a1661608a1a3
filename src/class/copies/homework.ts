// During a challenge, the controllers of a seat are not the learner's homework. A grade takes the snapshot from its start.

import { examPoint } from '../../lab/store/attempts.ts'
import { runningChallenge } from '../../lab/store/challenges.ts'
import type { Home } from '../../lab/store/home.ts'
import { appendJournal, readJournal } from '../../lab/store/journal.ts'
import { readRecord, type SnapshotRecord } from '../../lab/store/record.ts'

/**
 * Ends a running challenge in the instructor's copy of a home. The learner works on.
 * @returns the snapshot that has the homework; undefined where the controllers have it
 */
export const setChallengeAside = async (copy: Home): Promise<SnapshotRecord | undefined> => {
  const challenge = runningChallenge(await readJournal(copy))
  if (challenge === undefined) return undefined
  await appendJournal(copy, { event: 'exam-ended', exam: challenge.id })
  const { homework = [] } = (await readRecord(copy).catch(() => undefined)) ?? {}
  // The key comes from the desk, and goes into a path and a script.
  return homework.find(({ name, key }) => name === examPoint && /^s-[0-9a-f]{10}$/.test(key))
}
