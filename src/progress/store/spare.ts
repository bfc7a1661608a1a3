// Each file that cannot be made again has a spare copy in the home. Quorate uses that copy after an accident.

import { readFile } from 'node:fs/promises'
import type * as z from 'zod'
import { QuorateError } from '../../base/errors.ts'
import { getSparePath, readJson, writeJson } from './files.ts'

export const isDamaged = (error: unknown): boolean => error instanceof QuorateError && error.code === 'file-damaged'

/** Ignores errors, because a home that cannot be written can still be read. */
export const keepSpare = async (path: string, value: unknown): Promise<void> => {
  const kept = await readFile(getSparePath(path), 'utf8').catch(() => undefined)
  if (kept !== `${JSON.stringify(value, undefined, 2)}\n`)
    await writeJson(getSparePath(path), value).catch(() => undefined)
}

/**
 * Reads a JSON file, and mends a damaged file from its spare copy.
 * @param ifMissing `mend` is for a file that only an accident removes
 */
export const readWithSpare = async <T>(
  path: string,
  schema: z.ZodType<T>,
  ifMissing: 'mend' | 'accept'
): Promise<T | undefined> => {
  const takeSpare = async (): Promise<T | undefined> => {
    const spare = await readJson(getSparePath(path), schema).catch(() => undefined)
    if (spare !== undefined) await writeJson(path, spare)
    return spare
  }
  try {
    const value = await readJson(path, schema)
    if (value === undefined) return ifMissing === 'mend' ? await takeSpare() : undefined
    await keepSpare(path, value)
    return value
  } catch (error) {
    const spare = isDamaged(error) ? await takeSpare() : undefined
    if (spare === undefined) throw error
    return spare
  }
}
