// The small state from which a cluster is drawn.

export interface PictureNode {
  /** The number in the controller's name. */
  readonly number: number
  readonly state: 'running' | 'hung' | 'off'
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
  /** `split`: two controllers answer at the VIP, and neither controller knows about the other. */
  readonly users: 'served' | 'unserved' | 'split'
}
