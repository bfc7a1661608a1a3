// An assistant logs in to the instructor's account with a key that can run only one command of Quorate.

import { readShortText } from '../../base/files/read-text.ts'
import type { Job } from '../../base/job.ts'
import { quoteShellWord } from '../../base/text/shell-word.ts'
import type { Locale } from '../../i18n/locales.ts'
import type { Home } from '../../progress/store/home.ts'
import { parseSshKey } from '../ssh-key.ts'
import { requireClass } from '../store.ts'

interface Account {
  readonly home: Home
  /** This file starts Quorate. */
  readonly program: string
  readonly locale: Locale
}

/** Builds the line of `authorized_keys` for the public key in a file. */
export const buildAssistantLine = async (
  { home, program, locale }: Account,
  path: string,
  job: Job
): Promise<string> => {
  await requireClass(home)
  const content = await readShortText(path, job.signal)
  const key = parseSshKey(content, path)
  // Learners see the comment of the key when the assistant watches them.
  const name = /^ +([\p{L}\p{N}][\p{L}\p{N} @._-]{0,29})/u.exec(content.split(key)[1] ?? '')?.[1]?.trim()
  const words = [
    'env',
    `QUORATE_HOME=${home.folder}`,
    process.execPath,
    program,
    '--lang',
    locale,
    'class',
    'assist',
    ...(name === undefined ? [] : [name])
  ]
  const command = words.map(quoteShellWord).join(' ').replaceAll('"', '\\"')
  return `restrict,pty,command="${command}" ${key} quorate-assistant`
}
