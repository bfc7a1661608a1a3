// The web server reads only these files below `class/web/` in the home, so it never has the key to the servers.

import { hash } from 'node:crypto'
import { join } from 'node:path'
import * as z from 'zod'
import { readJson } from '../../progress/store/files.ts'
import type { Home } from '../../progress/store/home.ts'

const deskSchema = z.object({ host: z.string(), port: z.int(), hostKey: z.string(), password: z.string() })
/** This login is the same as the learner's login for ssh. */
export type DeskLogin = z.infer<typeof deskSchema>

const loginSchema = z.object({
  /** This key has the hash of the secret in the link. */
  link: z.string(),
  name: z.string(),
  /** The login of the instructor's room has no desk. */
  desk: deskSchema.optional(),
  /** The desk of an exam hands out no files. */
  isInExam: z.literal(true).optional()
})
export type Login = z.infer<typeof loginSchema>

const settingsSchema = z.object({
  /** Links begin with this address, such as `https://lab.example.edu`. */
  origin: z.string(),
  /** This secret signs cookies, and is stored so that they outlive a restart. */
  secret: z.string()
})

export const getWebFiles = (home: Home) => {
  const folder = join(home.folder, 'class', 'web')
  return {
    logins: join(folder, 'logins.json'),
    settings: join(folder, 'settings.json'),
    certificate: join(folder, 'certificate.pem'),
    key: join(folder, 'key.pem')
  } as const
}

export const readLogins = async (home: Home): Promise<readonly Login[]> =>
  (await readJson(getWebFiles(home).logins, z.array(loginSchema))) ?? []

/** The result is undefined before the first `quorate class web`. */
export const readWebSettings = (home: Home): Promise<z.infer<typeof settingsSchema> | undefined> =>
  readJson(getWebFiles(home).settings, settingsSchema)

export const hashSecret = (secret: string): string => hash('sha256', secret, 'base64url')
