import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vitest/config'

/** The longest that one step takes where processors are emulated and busy: a box and three machines from nothing. */
const limit = 90 * 60_000

/** `npm run test:vagrant`: a learner's way and the course on virtual machines; no part of `npm test`. */
export default defineConfig({
  test: {
    root: fileURLToPath(new URL('../..', import.meta.url)),
    include: ['test/on-request/vagrant/**/*.test.ts'],
    testTimeout: limit,
    hookTimeout: limit,
    fileParallelism: false,
    maxWorkers: 1,
    // Each step of a learner's way needs the steps before it.
    bail: 1,
    reporters: ['verbose']
  }
})
