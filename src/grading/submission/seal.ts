import { isUtf8 } from 'node:buffer'
import { createPublicKey, type KeyObject, sign, verify } from 'node:crypto'
import { gunzipSync, gzipSync } from 'node:zlib'
import * as z from 'zod'
import type { Refusal } from '../../i18n/subjects/submission-finding.ts'
import { isWithinBounds } from './bounded-json.ts'
import { exportPublicKey } from './key.ts'
import { type Submission, submissionSchema } from './submission.ts'
import { upgradeSubmission } from './upgrade-submission.ts'

/**
 * The file of a submission has two lines of JSON, compressed with gzip. The first line has the format and the
 * signature, and the second line is the submission. The signature covers the bytes of the second line, so it does not
 * depend on how JSON is written.
 */

const format = 'quorate-submission'

const sealSchema = z.strictObject({
  format: z.literal(format),
  version: z.literal(1),
  /** The key is an Ed25519 key in SPKI format. */
  key: z.base64().max(100),
  signature: z.base64().max(200)
})

/** The limits for the compressed and the inflated file both have room for the longest journal with escaped quotes. */
export const maxBytes = 12 * 1024 ** 2
export const maxInflatedBytes = 72 * 1024 ** 2

const sealLength = 1000
const bounds = { depth: 12, values: 200_000 }

/** An opened submission could be read, but its content is not verified yet. */
export interface OpenedSubmission {
  readonly submission: Submission
  /** The learner's public key is the same in all submissions of a home. */
  readonly key: string
  /** This flag is true only if the signature fits the content. */
  readonly isSigned: boolean
}

/** Writes and signs a submission. */
export const packSubmission = (submission: Submission, key: KeyObject): Buffer => {
  const body = Buffer.from(JSON.stringify(submission))
  const head = { format, version: 1, key: exportPublicKey(key), signature: sign(null, body, key).toString('base64') }
  return gzipSync(Buffer.concat([Buffer.from(`${JSON.stringify(head)}\n`), body]))
}

/** Reads a submission from an untrusted file. Every size is limited before memory is used. */
export const unpackSubmission = (file: Uint8Array): OpenedSubmission | Refusal => {
  if (file.length > maxBytes) return 'too-big'
  // Canvas packs the files of a class into a zip archive.
  if (Buffer.from(file.subarray(0, 4)).toString('latin1') === 'PK\x03\x04') return 'archive'
  const inflated = inflate(file)
  if (typeof inflated === 'string') return inflated
  const end = inflated.subarray(0, sealLength).indexOf('\n')
  if (end < 0) return 'not-submission'
  const head = parseBoundedJson(inflated.subarray(0, end))
  const sealed = sealSchema.safeParse(head === notJson ? undefined : head.value)
  if (!sealed.success) return 'not-submission'
  const body = inflated.subarray(end + 1)
  const content = parseBoundedJson(body)
  if (content === notJson) return isUtf8(body) ? 'wrong-shape' : 'not-utf-8'
  const submission = submissionSchema.safeParse(content.value)
  if (!submission.success) return 'wrong-shape'
  const { key, signature } = sealed.data
  const publicKey = parsePublicKey(key)
  const isSigned = publicKey !== undefined && verify(null, body, publicKey, Buffer.from(signature, 'base64'))
  // The key is normalised, because one key can be written as different base64 texts.
  return { submission: upgradeSubmission(submission.data), key: publicKey ? exportPublicKey(publicKey) : key, isSigned }
}

const inflate = (file: Uint8Array): Buffer | Refusal => {
  try {
    return gunzipSync(file, { maxOutputLength: maxInflatedBytes })
  } catch (error) {
    const isBomb = error instanceof Error && 'code' in error && error.code === 'ERR_BUFFER_TOO_LARGE'
    return isBomb ? 'inflates-too-much' : 'not-compressed'
  }
}

const notJson = Symbol('no JSON')

const parseBoundedJson = (text: Buffer): { readonly value: unknown } | typeof notJson => {
  if (!isUtf8(text) || !isWithinBounds(text, bounds)) return notJson
  try {
    return { value: JSON.parse(text.toString()) }
  } catch {
    return notJson
  }
}

const parsePublicKey = (text: string): KeyObject | undefined => {
  try {
    const key = createPublicKey({ key: Buffer.from(text, 'base64'), format: 'der', type: 'spki' })
    return key.asymmetricKeyType === 'ed25519' ? key : undefined
  } catch {
    return undefined
  }
}
