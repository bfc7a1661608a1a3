// A cluster is drawn from this small state. The site's script uses this file, too.

import type { MachineWord, ServiceState } from '../../i18n/subjects/picture.ts'

/** A controller has a row for each of these services that is installed. */
export const pictureServices = ['pacemaker', 'galera', 'rabbitmq', 'memcached'] as const
export type PictureService = (typeof pictureServices)[number]

export const serviceNames: Readonly<Record<PictureService, string>> = {
  pacemaker: 'Pacemaker',
  galera: 'Galera',
  rabbitmq: 'RabbitMQ',
  memcached: 'Memcached'
}

/** Each member counts the votes for itself. */
export interface Vote {
  readonly votes: number
  /** Galera expects no fixed number, because it counts the members of its last primary component. */
  readonly expected?: number | undefined
  /** A member that is `behind` has not noticed a change yet, so its count decides nothing. */
  readonly verdict: 'quorum' | 'no-quorum' | 'behind'
}

export interface PictureNode {
  /** This number is in the controller's name. */
  readonly number: number
  readonly state: MachineWord
  /** Only a member has a vote, and only after it has answered. */
  readonly vote?: Vote | undefined
  readonly holdsVip: boolean
  readonly isBeingFenced: boolean
  readonly hasDeadBmc: boolean
  readonly services?: { readonly [Service in PictureService]?: ServiceState | undefined } | undefined
  /** Pacemaker runs these resources here, apart from the VIP and the fence devices. */
  readonly resources?: readonly string[] | undefined
}

export interface Picture {
  /** The nodes are in the order of their numbers. */
  readonly nodes: readonly PictureNode[]
  /** Each side has the numbers of running members that hear each other. Two sides mean a cut. */
  readonly sides: readonly (readonly number[])[]
  /** A cluster without a VIP has no value. */
  readonly vip?: 'held' | 'free' | 'unknown' | undefined
  /** With `split`, two controllers answer at the VIP unaware of each other. Without users, there is no value. */
  readonly users?: 'served' | 'unserved' | 'split' | 'unknown' | undefined
}

/** A command prints this line on a controller. */
export interface Evidence {
  readonly node: number
  readonly command: string
  readonly line: string
}

export const countHolders = ({ nodes }: Picture): number => nodes.filter(({ holdsVip }) => holdsVip).length

/** Finds the index of a node's side, which is -1 for a node that is no running member. */
export const findSide = ({ sides }: Picture, { number }: PictureNode): number =>
  sides.findIndex((side) => side.includes(number))
