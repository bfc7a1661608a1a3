import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vitest/config'

/** The longest that one step takes where the processor is emulated: building the machine for another one. */
const limit = 120 * 60_000

/**
 * `npm run test:hosts`: Quorate on a stock Debian 13 under QEMU. `npm run test:engines`: the contract of our client with each
 * daemon and provider of Debian. Both need root, and are no part of `npm test`.
 */
export default defineConfig({
  test: {
    root: fileURLToPath(new URL('../..', import.meta.url)),
    include: ['test/on-request/{hosts,engines}/*.test.ts'],
    reporters: ['verbose'],
    fileParallelism: false,
    testTimeout: limit,
    hookTimeout: limit
  }
})
