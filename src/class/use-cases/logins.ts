// This module lists how the learners reach their desks.

import { existsSync } from 'node:fs'
import type { ClassMember, OpenClass } from '../store.ts'
import { makeLink, writeLogins } from '../web/links.ts'
import { getWebFiles, readWebSettings } from '../web/logins.ts'

export interface LearnerLogin {
  readonly learner: ClassMember
  /** The learner types this command. */
  readonly ssh: string
  /** The link is empty if the class has never been served to browsers, or if the link is revoked. */
  readonly link: string
}

export const listLogins = async ({ home, register }: OpenClass): Promise<readonly LearnerLogin[]> => {
  const origin = (await readWebSettings(home))?.origin
  // A class of an earlier release has no such file yet.
  if (origin !== undefined && !existsSync(getWebFiles(home).logins)) await writeLogins(home, register)
  return register.learners.map((learner) => ({
    learner,
    ssh: `ssh -p ${learner.seat.port} root@${learner.seat.host}`,
    link: (origin && makeLink(origin, register, learner)) ?? ''
  }))
}
