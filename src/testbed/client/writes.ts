import type { Writes } from '../../checks/drills/recording.ts'

/** Confirmed messages get this many milliseconds to be delivered. */
export const deliveryLimit = 5000

/** @param kept has the keys that the service still has, and is undefined if the service cannot be asked */
export const countLost = (acknowledged: readonly number[], kept: ReadonlySet<number> | undefined): Writes => ({
  acknowledged: acknowledged.length,
  lost: acknowledged.length === 0 ? 0 : kept === undefined ? null : acknowledged.filter((key) => !kept.has(key)).length
})
