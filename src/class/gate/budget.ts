/**
 * Limits the work that one learner gives the engine, which runs outside the limits of containers. Calls beyond it wait.
 * In plain queries: so many at once, and so many a second after that.
 */
const allowed = { atOnce: 1000, aSecond: 60 } as const

/** @returns a function that takes the cost of a call, and says how many milliseconds the call has to wait */
export const newBudget = (now: () => number = () => performance.now()): ((cost: number) => number) => {
  let left: number = allowed.atOnce
  let countedAt = now()
  return (cost) => {
    const time = now()
    left = Math.min(allowed.atOnce, left + ((time - countedAt) / 1000) * allowed.aSecond) - cost
    countedAt = time
    return Math.max(0, (-left / allowed.aSecond) * 1000)
  }
}
