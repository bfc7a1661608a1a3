/** A peer may send `burst` requests at once, and on average `perSecond`. */
export interface RateLimit {
  readonly burst: number
  readonly perSecond: number
}

const maxPeers = 256

/** Decides whether a peer's request is within the limit. `now` is in milliseconds and must not decrease. */
export const createRateLimiter = ({ burst, perSecond }: RateLimit): ((peer: string, now: number) => boolean) => {
  const peers = new Map<string, { readonly tokens: number; readonly at: number }>()
  return (peer, now) => {
    const known = peers.get(peer)
    const tokens = known === undefined ? burst : Math.min(burst, known.tokens + ((now - known.at) / 1000) * perSecond)
    const isAllowed = tokens >= 1
    // A map keeps the order of insertion, so the first peer has been without a request for the longest time.
    peers.delete(peer)
    peers.set(peer, { tokens: isAllowed ? tokens - 1 : tokens, at: now })
    const [oldest] = peers.keys()
    if (peers.size > maxPeers && oldest !== undefined) peers.delete(oldest)
    return isAllowed
  }
}
