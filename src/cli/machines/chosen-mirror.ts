// This module stores the mirror that `--mirror` has chosen.

import * as z from 'zod'
import { defaultMirror, parseMirror } from '../../base/downloads.ts'
import { readJson, removeFile, writeJson } from '../../progress/store/files.ts'
import type { Home } from '../../progress/store/home.ts'

const choiceSchema = z.object({ url: z.string() })

/** Remembers the value of `--mirror`. @returns the value for `QUORATE_MIRROR` */
export const rememberMirror = async (home: Home, asked: string): Promise<string> => {
  const url = asked === defaultMirror ? undefined : parseMirror(asked)
  await (url === undefined ? removeFile(home.mirror) : writeJson(home.mirror, { url }))
  return url ?? defaultMirror
}

export const readMirror = async (home: Home): Promise<string> =>
  (await readJson(home.mirror, choiceSchema))?.url ?? defaultMirror
