/** An allowance permits a burst of `atOnce`, and then a rate of `aSecond`. */
interface Allowance {
  readonly atOnce: number
  readonly aSecond: number
}

/** One learner may cause this many plain queries' work in the engine, which runs outside the containers' limits. */
export const engineCalls: Allowance = { atOnce: 1000, aSecond: 60 }

/** @returns a function that takes the cost of a call, and says how many milliseconds the call has to wait */
export const createBudget = (
  allowed: Allowance,
  now: () => number = () => performance.now()
): ((cost: number) => number) => {
  let left: number = allowed.atOnce
  let countedAt = now()
  return (cost) => {
    const time = now()
    left = Math.min(allowed.atOnce, left + ((time - countedAt) / 1000) * allowed.aSecond) - cost
    countedAt = time
    return Math.max(0, (-left / allowed.aSecond) * 1000)
  }
}
