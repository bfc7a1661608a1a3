// This module finds what would break `npm ci` on another machine.

import * as z from 'zod'

const lockSchema = z.object({
  packages: z.record(
    z.string(),
    z.object({
      resolved: z.string().optional(),
      optionalDependencies: z.record(z.string(), z.string()).optional()
    })
  )
})

/** Lists the folders in which Node looks for a dependency of the package at `path`, nearest first. */
const placesOf = (path: string, name: string): string[] => {
  const own = `${path === '' ? '' : `${path}/`}node_modules/${name}`
  if (path === '') return [own]
  const parent = path.slice(0, Math.max(path.lastIndexOf('node_modules/') - 1, 0))
  return [own, ...placesOf(parent, name)]
}

/**
 * Lists the faults of a lock file, one line each.
 * - An address is a fault, because every machine has to use its own registry.
 * - An optional dependency needs an entry. npm omits packages of other platforms that the registry lacks. Then `npm ci`
 * fails, or that platform gets no binary.
 */
export const findLockFaults = (lock: unknown): string[] =>
  Object.entries(lockSchema.parse(lock).packages).flatMap(([path, entry], _, all) => {
    const paths = new Set(all.map(([each]) => each))
    const address = entry.resolved?.includes('://') ? [`${path}: names an address, ${entry.resolved}`] : []
    const missing = Object.keys(entry.optionalDependencies ?? {})
      .filter((name) => !placesOf(path, name).some((place) => paths.has(place)))
      .map((name) => `${path}: its optional dependency ${name} has no entry`)
    return [...address, ...missing]
  })
