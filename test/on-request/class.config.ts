import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vitest/config'

/** The longest that one step takes on a slow machine: three servers from nothing. */
const limit = 30 * 60_000

/** `npm run test:class`: classes on several engines in namespaces of this machine, and all crash tests; no part of `npm test`. */
export default defineConfig({
  test: {
    root: fileURLToPath(new URL('../..', import.meta.url)),
    include: ['test/on-request/class/**/*.test.ts'],
    // The files use the same namespaces and addresses.
    fileParallelism: false,
    testTimeout: limit,
    hookTimeout: limit
  }
})
