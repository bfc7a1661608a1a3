/** These settings decide which of its servers a service uses. */
export interface Choice {
  readonly balance: string
  readonly allBackups: boolean
  /** A stick table sends every client to the same server. */
  readonly sticksTogether: boolean
}

export interface Candidate {
  readonly backup: boolean
  /** With the weight 0, the server gets no new connections. */
  readonly weight: number
  /** The number of connections is unlimited if this value is undefined. */
  readonly maxConnections?: number | undefined
}

/** Selects the servers from which a service chooses for a new connection while all are up. */
export const selectPreferred = <T extends Candidate>(servers: readonly T[], choice: Choice): readonly T[] => {
  const usable = servers.filter(({ weight }) => weight > 0)
  const active = usable.filter(({ backup }) => !backup)
  if (active.length === 0) return choice.allBackups ? usable : usable.slice(0, 1)
  // `first` fills one server before it takes the next.
  return choice.balance === 'first' && active[0]?.maxConnections === undefined ? active.slice(0, 1) : active
}

/** Counts the servers that have clients at the same time while all are up. */
export const countWriters = (servers: readonly Candidate[], choice: Choice): number => {
  const preferred = selectPreferred(servers, choice).length
  return choice.sticksTogether ? Math.min(1, preferred) : preferred
}

/** Counts the servers that have clients at the same time after the preferred servers have failed. */
export const countNextWriters = (servers: readonly Candidate[], choice: Choice): number => {
  const preferred = selectPreferred(servers, choice)
  return countWriters(
    servers.filter((server) => !preferred.includes(server)),
    choice
  )
}
