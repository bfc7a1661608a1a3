import { createPrivateKey, createPublicKey, generateKeyPairSync, type KeyObject } from 'node:crypto'
import * as z from 'zod'
import { environmentError, internalError } from '../../base/errors.ts'
import { createJson } from '../../progress/store/files.ts'
import type { Home } from '../../progress/store/home.ts'
import { readWithSpare } from '../../progress/store/spare.ts'

export const keySchema = z.object({
  version: z.literal(1),
  /** The key is in PKCS #8 format, encoded as PEM. */
  ed25519: z.string()
})

/** Loads the learner's signing key. The first call creates the key, in a file that only the learner can read. */
export const loadSigningKey = async (home: Home): Promise<KeyObject> => {
  const known = await readWithSpare(home.key, keySchema, 'mend')
  if (known !== undefined) return parsePrivateKey(home, known)
  const { privateKey } = generateKeyPairSync('ed25519')
  const made = { version: 1, ed25519: privateKey.export({ format: 'pem', type: 'pkcs8' }).toString() }
  await createJson(home.key, made)
  // Another process may have created a key at the same moment. That key is used then.
  const first = await readWithSpare(home.key, keySchema, 'mend')
  if (first === undefined) throw internalError('a file that was just there is not')
  return parsePrivateKey(home, first)
}

const parsePrivateKey = (home: Home, { ed25519 }: z.infer<typeof keySchema>): KeyObject => {
  try {
    return createPrivateKey(ed25519)
  } catch (error) {
    throw environmentError('file-damaged', { path: home.key }, error)
  }
}

/** Exports the public key of a key pair in SPKI format, encoded as base64. */
export const exportPublicKey = (key: KeyObject): string =>
  (key.type === 'public' ? key : createPublicKey(key)).export({ format: 'der', type: 'spki' }).toString('base64')
