// A cluster is drawn from this small state.

export interface PictureNode {
  /** This number is in the controller's name. */
  readonly number: number
  /** An `outside` machine runs, but is no member of the cluster. A `silent` machine has power, and does not answer. */
  readonly state: 'running' | 'outside' | 'silent' | 'hung' | 'off'
  /** A database that `waits` runs, but serves no client. The quorum model of the lessons has no databases. */
  readonly database?: 'writes' | 'ready' | 'waits' | 'down' | undefined
  readonly holdsVip: boolean
  readonly isBeingFenced: boolean
  readonly hasDeadBmc: boolean
}

/** The network works between the controllers of one side. */
export interface PictureSide {
  readonly nodes: readonly PictureNode[]
  /** The side counts these votes now. A lost controller counts until Corosync has noticed the loss. */
  readonly votes: number
  readonly hasQuorum: boolean
}

export interface Picture {
  readonly sides: readonly PictureSide[]
  /** With `split`, two controllers answer at the VIP unaware of each other. Without users, the value is undefined. */
  readonly users: 'served' | 'unserved' | 'split' | undefined
}

export const listNodes = ({ sides }: Picture): readonly PictureNode[] => sides.flatMap(({ nodes }) => nodes)
