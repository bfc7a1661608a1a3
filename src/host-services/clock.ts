/** Sources of time, in milliseconds. Tests pass others. */
export interface TimeSources {
  /** The time of day, in whole milliseconds. Somebody may set it. */
  readonly wall: () => number
  /** A counter with fractions of a microsecond, which cannot be set. */
  readonly counter: () => number
}

/** With a larger difference between the two, in milliseconds, the time of day must have been set. */
const tolerance = 0.05

/** How exactly the start of a millisecond has to be observed, in milliseconds, and how often it is tried. */
const edgeWidth = 0.02
const maxEdges = 8

/**
 * A clock that is finer than JavaScript's time of day, which has whole milliseconds. It observes the start of a millisecond
 * once and then adds the counter. When the time of day was set, it observes again.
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
