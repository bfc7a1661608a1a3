// The secrets of a class's personal links follow from the class's key, so only renewals have to be stored.

import { createHmac } from 'node:crypto'
import * as z from 'zod'
import { writeJson } from '../../progress/store/files.ts'
import type { Home } from '../../progress/store/home.ts'
import { type DeskLogin, getWebFiles, hashSecret, type Login } from './logins.ts'

export const linkSchema = z.object({ renewals: z.int(), isRevoked: z.boolean() })

/** A link belongs to a learner, or to the room. */
interface Owner {
  readonly id: string
  readonly link?: z.infer<typeof linkSchema> | undefined
}

interface LinkedClass {
  readonly key: string
  readonly roomLink?: Owner['link']
  readonly learners: readonly (Owner & {
    readonly student: string
    readonly password: string
    readonly seat: Pick<DeskLogin, 'host' | 'port'> & {
      readonly hostKey?: string | undefined
      readonly exam?: string | undefined
    }
  })[]
}

/** The room has no link until the instructor asks for one. */
export const getRoomOwner = ({ roomLink }: LinkedClass): Owner => ({
  id: 'room',
  link: roomLink ?? { renewals: 0, isRevoked: true }
})

const makeSecret = ({ key }: LinkedClass, { id, link }: Owner): string | undefined =>
  link?.isRevoked
    ? undefined
    : createHmac('sha256', key)
        .update(`link ${id} ${link?.renewals ?? 0}`)
        .digest('base64url')

/** The secret is in the fragment, which a browser sends to no server. A revoked link gives undefined. */
export const makeLink = (origin: string, register: LinkedClass, owner: Owner): string | undefined => {
  const secret = makeSecret(register, owner)
  return secret && `${origin}/#${secret}`
}

/** Gives the web server the links that are valid now. A running server notices the change. */
export const writeLogins = (home: Home, register: LinkedClass): Promise<void> => {
  const loginOf = (owner: Owner, rest: Omit<Login, 'link'>): readonly Login[] => {
    const secret = makeSecret(register, owner)
    return secret === undefined ? [] : [{ link: hashSecret(secret), ...rest }]
  }
  const desks = register.learners.flatMap((learner) => {
    const { student: name, password, seat } = learner
    const { host, port, hostKey, exam } = seat
    return hostKey === undefined
      ? []
      : loginOf(learner, { name, desk: { host, port, hostKey, password }, ...(exam && { isInExam: true }) })
  })
  return writeJson(getWebFiles(home).logins, [...desks, ...loginOf(getRoomOwner(register), { name: '' })])
}
