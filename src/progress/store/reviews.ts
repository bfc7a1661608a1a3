// The review of a challenge needs this data from the controllers. It is stored, so that it can be read without them.

import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib'
import * as z from 'zod'
import { writePrivateFile } from '../../base/files/private-file.ts'
import { nodeNames } from '../../base/topology.ts'
import type { StoredReview } from '../../checks/causes/review.ts'
import { guardStateWrite } from './files.ts'
import type { Home } from './home.ts'
import { remarkSchema } from './remarks.ts'

const lines = z.array(z.string())

const schema = z.object({
  changes: z
    .array(z.object({ place: z.string(), nodes: z.array(z.enum(nodeNames)), removed: lines, added: lines }))
    .optional(),
  commands: lines.optional(),
  settings: z
    .array(z.object({ place: z.string(), own: z.string().optional(), reference: z.string().optional() }))
    .optional(),
  remarks: z.array(remarkSchema).optional()
})

/** The file is compressed, so that a glance or a `grep` does not show the mistake of an unfinished repair. */
export const getReviewFile = (home: Home, run: string): string => join(home.reviews, `${run}.json.br`)

/** A missing or damaged file gives a shorter review. */
export const readStoredReview = (home: Home, run: string): Promise<StoredReview> =>
  readFile(getReviewFile(home, run))
    .then((packed) => schema.parse(JSON.parse(brotliDecompressSync(packed).toString())))
    .catch(() => ({}))

export const addToReview = async (home: Home, run: string, parts: StoredReview): Promise<void> => {
  const [file, text] = [getReviewFile(home, run), JSON.stringify({ ...(await readStoredReview(home, run)), ...parts })]
  await guardStateWrite(file, () => writePrivateFile(file, brotliCompressSync(text)))
}
