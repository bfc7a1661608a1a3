// This module shows, renews and revokes the links to the desks and to the room.

import { callError } from '../../base/errors.ts'
import type { LockedWork } from '../open.ts'
import { requireNamedLearners } from '../store.ts'
import { getRoomOwner, makeLink } from '../web/links.ts'
import { readWebSettings } from '../web/logins.ts'

export interface LinkRequest {
  readonly names: readonly string[]
  /** The request is about the link of the room, and names no learner. */
  readonly room: boolean
  readonly renew: boolean
  readonly revoke: boolean
}

export interface OwnedLink {
  /** The link of the room has no student. */
  readonly student: string | undefined
  /** A revoked link is null. */
  readonly link: string | null
}

/** @throws call errors `web-whose-link` and `web-never-served` */
export const changeLinks = async (
  { open }: LockedWork,
  { names, room, renew, revoke }: LinkRequest
): Promise<readonly OwnedLink[]> => {
  if (room === names.length > 0) throw callError('web-whose-link', {})
  const origin = (await readWebSettings(open.home))?.origin
  if (origin === undefined && !revoke) throw callError('web-never-served', {})
  const learners = room ? [] : requireNamedLearners(open.register, names)
  const change = ({ renewals, isRevoked } = { renewals: 0, isRevoked: false }) => ({
    renewals: renewals + Number(renew),
    isRevoked: revoke || (isRevoked && !renew)
  })
  if (room) await open.change({ roomLink: change(open.register.roomLink) })
  for (const learner of learners) await open.changeLearner(learner, ({ link }) => ({ link: change(link) }))
  const { register } = open
  const owners = room ? [{ ...getRoomOwner(register), student: undefined }] : requireNamedLearners(register, names)
  return owners.map((owner) => ({
    student: owner.student,
    link: makeLink(origin ?? '', register, owner) ?? null
  }))
}
