// docs/reference/class-limits.md states these limits of `quorate class web`.

export const limits = {
  /** These limits count TCP connections in all, and from one address, which a whole classroom may share. */
  connections: 4000,
  connectionsOfAddress: 1000,
  /** This limit applies to one address. */
  wrongLinks: { burst: 10, perSecond: 0.1 },
  /** This limit counts the terminals and downloads that one learner opens. */
  openings: { burst: 10, perSecond: 1 / 3 },
  /** This limit counts the bytes from and to one desk. Further bytes have to wait. */
  traffic: { atOnce: 1_000_000, aSecond: 1_000_000 },
  /** The desk is not read while the browser has this many bytes of output left to draw. */
  undrawnBytes: 256_000,
  /** A terminal is closed when this many bytes wait for a browser or a desk that does not read. */
  waitingBytes: 4_000_000,
  messageBytes: 65_536,
  fileBytes: 16_000_000,
  cookieDays: 7
} as const
