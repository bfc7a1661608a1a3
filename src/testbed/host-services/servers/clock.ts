/** The sources give the time in milliseconds. Tests pass fake sources. */
export interface TimeSources {
  /** Returns the time of day, in whole milliseconds. Somebody may set that time. */
  readonly wall: () => number
  /** Returns a counter with fractions of a microsecond, which cannot be set. */
  readonly counter: () => number
}

/** If the two sources differ by more milliseconds than this, the time of day must have been set. */
const tolerance = 0.05

/** The start of a millisecond has to be observed within `edgeWidth` ms, in at most `maxEdges` tries. */
const edgeWidth = 0.02
const maxEdges = 8

/**
 * Creates a clock that is finer than JavaScript's time of day, which has whole milliseconds. The clock observes
 * the start of a millisecond once and then adds the counter. After the time of day was set, the clock observes again.
 */
export const createFineClock = ({ wall, counter }: TimeSources): (() => number) => {
  const findOffset = (): number => {
    let offset = 0
    for (let edges = 0; edges < maxEdges; edges += 1) {
      const start = wall()
      let before = counter()
      for (;;) {
        const now = wall()
        const after = counter()
        if (now !== start) {
          offset = now - after
          if (after - before < edgeWidth) return offset
          break
        }
        before = after
      }
    }
    return offset
  }
  let offset = findOffset()
  return () => {
    const time = offset + counter()
    const now = wall()
    if (time >= now - tolerance && time < now + 1 + tolerance) return time
    offset = findOffset()
    return offset + counter()
  }
}

export const systemSources: TimeSources = { wall: Date.now, counter: () => performance.now() }
