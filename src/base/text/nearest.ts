import { closest, distance } from 'fastest-levenshtein'

/** Finds the known name that a misspelt name most likely means, if any known name is similar enough. */
export const findNearest = (name: string, known: readonly string[]): string | undefined => {
  const bounded = name.slice(0, 80)
  if (known.length === 0) return undefined
  const best = closest(bounded, known)
  const allowed = Math.max(2, Math.floor(best.length / 3))
  return distance(bounded, best) <= allowed || best.startsWith(bounded) ? best : undefined
}
