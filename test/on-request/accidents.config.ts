import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vitest/config'

/** The longest that one step takes on a slow machine: an image from nothing, or a boot that never ends. */
const limit = 20 * 60_000

/** `npm run test:accidents`: the accidents of a new root on real controllers; no part of `npm test`. */
export default defineConfig({
  test: {
    root: fileURLToPath(new URL('../..', import.meta.url)),
    include: ['test/on-request/accidents/*.test.ts'],
    testTimeout: limit,
    hookTimeout: limit
  }
})
