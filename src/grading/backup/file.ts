// `quorate export` writes JSON compressed with gzip, whose checksum reveals damage. A submission is a backup, too.

import { createPrivateKey } from 'node:crypto'
import { readFile, stat } from 'node:fs/promises'
import { gunzipSync, gzipSync } from 'node:zlib'
import * as z from 'zod'
import { callError, getMessage } from '../../base/errors.ts'
import { parseJournal } from '../../progress/journal/journal.ts'
import { challengeEvidenceSchema } from '../../progress/store/evidence.ts'
import { learnerSchema } from '../../progress/store/learner.ts'
import {
  getEvidenceName,
  getHomeFileName,
  getRecordingName,
  isProgressName,
  type ProgressFiles
} from '../../progress/store/progress-files.ts'
import { isWithinBounds } from '../submission/bounded-json.ts'
import { keySchema } from '../submission/key.ts'
import { type ChallengeWork, maskChallengeEvidence } from '../submission/mask.ts'
import { maxBytes, maxInflatedBytes, unpackSubmission } from '../submission/seal.ts'

const format = 'quorate-backup'

export const backupEnding = `.${format}`

const backupSchema = z.object({
  createdAt: z.iso.datetime(),
  /** The built-in course has no folder. */
  course: z.object({ id: z.string().max(64), folder: z.string().max(4096).optional() }).optional(),
  files: z.record(
    z.string().refine((name) => isProgressName(name)),
    z.string()
  )
})
export type Backup = z.infer<typeof backupSchema>

const bounds = { depth: 4, values: 5000 }

type Refusal = 'too-large' | 'damaged' | 'foreign' | 'page' | 'newer'

/** Parses one of the progress files. The result is undefined if the file is missing or damaged. */
export const parseFile = <T>(text: string | undefined, schema: z.ZodType<T>): T | undefined => {
  try {
    return schema.parse(JSON.parse(text ?? ''))
  } catch {
    return undefined
  }
}

export const findSeed = (files: ProgressFiles): string | undefined =>
  parseFile(files[getHomeFileName('learner')], learnerSchema)?.seed

export const hasKey = (files: ProgressFiles): boolean =>
  parseFile(
    files[getHomeFileName('key')],
    keySchema.refine(({ ed25519 }) => createPrivateKey(ed25519).asymmetricKeyType === 'ed25519')
  ) !== undefined

/** Masks the evidence of challenges, as a submission does. A damaged file counts as missing, so it is left out. */
export const maskProgressFiles = async (files: ProgressFiles, work: ChallengeWork): Promise<ProgressFiles> => {
  const masked: Record<string, string> = {}
  for (const [name, text] of Object.entries(files)) {
    const evidence = parseFile(text, challengeEvidenceSchema)
    if (evidence) masked[name] = JSON.stringify(await maskChallengeEvidence(work, evidence))
    else if (!name.startsWith(`${getHomeFileName('challenges')}/`)) masked[name] = text
  }
  return masked
}

export const packBackup = (files: ProgressFiles, course?: Backup['course']): Buffer =>
  gzipSync(JSON.stringify({ format, version: 1, createdAt: new Date().toISOString(), course, files }))

const fromSubmission = (content: Buffer): Backup | Refusal => {
  const opened = unpackSubmission(content)
  if (opened === 'not-submission') return 'foreign'
  if (opened === 'too-big' || opened === 'inflates-too-much') return 'too-large'
  if (typeof opened === 'string' || !opened.isSigned) return 'damaged'
  const { createdAt, course, seed, student, journal, drills = [], challenges = [] } = opened.submission
  const files = {
    [getHomeFileName('learner')]: JSON.stringify({ version: 1, seed }),
    [getHomeFileName('student')]: JSON.stringify({ version: 1, id: student }),
    [getHomeFileName('journal')]: journal,
    ...Object.fromEntries(drills.map((recording) => [getRecordingName(recording.run), JSON.stringify(recording)])),
    ...Object.fromEntries(challenges.map((evidence) => [getEvidenceName(evidence.run), JSON.stringify(evidence)]))
  }
  return { createdAt, course: { id: course.id }, files }
}

const parse = (content: Buffer): Backup | Refusal => {
  const inflated = gunzipSync(content, { maxOutputLength: maxInflatedBytes })
  const version = new RegExp(`^\\{"format":"${format}","version":(\\d+),`).exec(inflated.toString('utf8', 0, 100))?.[1]
  if (version === undefined) return fromSubmission(content)
  if (version !== '1') return 'newer'
  return isWithinBounds(inflated, bounds) ? backupSchema.parse(JSON.parse(inflated.toString())) : 'too-large'
}

/** Reads an untrusted backup or submission. */
export const unpackBackup = (content: Buffer): Backup | Refusal => {
  if (content.length > maxBytes) return 'too-large'
  // Canvas gives a page of feedback the name of the submission.
  if (/^<!doctype html/i.test(content.toString('utf8', 0, 14))) return 'page'
  if (content.toString('hex', 0, 2) !== '1f8b') return 'foreign'
  try {
    const backup = parse(content)
    if (typeof backup === 'string') return backup
    const { files } = backup
    parseJournal(files[getHomeFileName('journal')] ?? '')
    return findSeed(files) === undefined || (getHomeFileName('key') in files && !hasKey(files)) ? 'damaged' : backup
  } catch (error) {
    return error instanceof Error && 'code' in error && error.code === 'ERR_BUFFER_TOO_LARGE' ? 'too-large' : 'damaged'
  }
}

/** @throws call errors `import-unreadable` and `import-refused` */
export const readBackup = async (path: string): Promise<Backup> => {
  const read = async (): Promise<Backup | Refusal> => {
    const found = await stat(path)
    if (!found.isFile()) return 'foreign'
    return found.size > maxBytes ? 'too-large' : unpackBackup(await readFile(path))
  }
  const backup = await read().catch((error: unknown) => {
    throw callError('import-unreadable', { path, detail: getMessage(error) }, error)
  })
  if (typeof backup === 'string') throw callError('import-refused', { path, why: backup })
  return backup
}
