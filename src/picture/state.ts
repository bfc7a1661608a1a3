// The small state from which a cluster is drawn.

export interface PictureNode {
  /** The number in the controller's name. */
  readonly number: number
  /** `outside`: the machine runs, but is no member of the cluster. `silent`: the machine has power, and does not answer. */
  readonly state: 'running' | 'outside' | 'silent' | 'hung' | 'off'
  /** `waits`: the database runs, but serves no client. The model has no databases. */
  readonly database?: 'writes' | 'ready' | 'waits' | 'down' | undefined
  readonly holdsVip: boolean
  readonly isBeingFenced: boolean
  readonly hasDeadBmc: boolean
}

/** Controllers between which the network works. */
export interface PictureSide {
  readonly nodes: readonly PictureNode[]
  /** The votes that the side counts now. A lost controller counts until Corosync has noticed the loss. */
  readonly votes: number
  readonly hasQuorum: boolean
}

export interface Picture {
  readonly sides: readonly PictureSide[]
  /** `split`: two controllers answer at the VIP, and neither controller knows about the other. Undefined if nobody plays the users. */
  readonly users: 'served' | 'unserved' | 'split' | undefined
}

export const listNodes = ({ sides }: Picture): readonly PictureNode[] => sides.flatMap(({ nodes }) => nodes)
