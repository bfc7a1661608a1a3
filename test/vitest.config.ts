import { globSync, readFileSync } from 'node:fs'
import { availableParallelism, tmpdir } from 'node:os'
import { join, sep } from 'node:path'
import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vitest/config'
import { LongFilesFirst } from './support/sequencer.ts'

const root = fileURLToPath(new URL('..', import.meta.url))

const all = 'test/**/*.test.{js,ts,tsx}'

/**
 * Unit tests that replace a module, or measure memory, get a process of their own. The others share the loaded modules, because
 * loading them takes longer than most tests. `npm test -- --project unit` includes both.
 */
const isolated = globSync(all, { cwd: root }).filter((file) =>
  /vi\.(?:mock|doMock|resetModules|stubGlobal)\(|memoryUsage|in-memory\.ts/.test(readFileSync(join(root, file), 'utf8'))
)

const browser = 'test/{grading/report,authoring/site}/browser.test.ts'

const endToEnd = 'test/e2e/**/*.test.ts'

/** The one test on real controllers that `npm test` runs. */
const smoke = 'test/smoke/*.test.ts'

/** These start the program, or open its whole UI, many times. Together they take as long as all other unit tests. */
const wholeProgram = [
  'test/cli/{box,calls,challenge,drill,exam,own-commands,predictions,regrade,verify}.test.ts',
  'test/tui/{challenge,classroom,drills,experiments,faults,looks,screens,setup,sizes,snapshots,terminal,today}.test.ts',
  'test/class/commands.test.ts',
  'test/course/extends.test.ts',
  'test/launch/package.test.ts',
  'test/docs/samples.test.ts',
  'test/grading/pool.test.ts',
  'test/testbed/host-services/host-services.test.ts',
  'test/launch/run.test.ts',
  'test/cli/vm/launcher.test.ts'
]

/** These take long, and have configurations of their own. */
const onRequest = 'test/on-request/**'

/** Its keys follow a clock that is speeded up, so it would miss screens on a busy machine: it runs alone. */
const alone = 'test/tui/soak.test.ts'

/** The longest that one step on real controllers takes on a slow machine: an image from nothing. */
const endToEndLimit = 15 * 60_000

/** By default one core is left free, which is half of a small machine. Many tests wait for a timer, a program or a controller. */
const maxWorkers = availableParallelism() + 1

const withoutControllers = {
  env: {
    // Users get this build of React, and it draws faster.
    NODE_ENV: 'production',
    // At a lower level, Bash takes the pipes of Node for a remote login, and runs the developer's `.bashrc` for each script.
    SHLVL: '2',
    QUORATE_COURSE_CACHE: join(tmpdir(), `quorate-courses-${process.pid}`)
  },
  globalSetup: ['test/support/course-cache.setup.ts'],
  setupFiles: ['test/support/low-priority.setup.ts', 'test/support/seed.setup.ts', 'test/support/environment.setup.ts'],
  unstubEnvs: true,
  // A machine that is busy with something else is no reason to fail.
  testTimeout: 120_000,
  maxWorkers,
  // Not 0: with a single worker, Vitest would run that group last.
  sequence: { groupOrder: 1 }
}

const sharingModules = {
  ...withoutControllers,
  isolate: false,
  // Node runs these folders itself, which is faster than Vitest's rewritten imports. No folder below `tui` has JSX.
  server: { deps: { external: [new RegExp(`^${RegExp.escape(root.replaceAll(sep, '/'))}src/(?!cli/|tui/)`)] } },
  // With the default of a few megabytes, collecting young objects takes a sixth of the time.
  execArgv: ['--min-semi-space-size=64', '--max-semi-space-size=128']
}

const onControllers = {
  globalSetup: ['test/support/engine.setup.ts'],
  runner: 'test/support/engine.runner.ts',
  testTimeout: endToEndLimit,
  hookTimeout: endToEndLimit
}

export default defineConfig({
  oxc: { jsx: { development: false } },
  test: {
    root,
    sequence: { sequencer: LongFilesFirst },
    // With `--coverage`.
    coverage: {
      include: ['src/**/*.{js,ts,tsx}'],
      exclude: ['src/i18n/**'],
      reporter: ['text', 'html'],
      reportsDirectory: '.cache/coverage',
      reportOnFailure: true
    },
    projects: [
      {
        extends: true,
        test: {
          name: 'unit',
          include: [all],
          exclude: [endToEnd, smoke, onRequest, alone, browser, ...isolated, ...wholeProgram],
          ...sharingModules
        }
      },
      { extends: true, test: { name: 'program', include: wholeProgram, ...sharingModules } },
      {
        extends: true,
        test: { name: 'isolated', include: isolated, exclude: [endToEnd, onRequest, alone], ...withoutControllers }
      },
      { extends: true, test: { name: 'browser', include: [browser], ...withoutControllers } },
      // Beside the unit tests: on a new machine, it waits minutes for the image.
      {
        extends: true,
        test: { name: 'smoke', include: [smoke], ...onControllers, maxWorkers, sequence: { groupOrder: 1 } }
      },
      { extends: true, test: { name: 'alone', include: [alone], sequence: { groupOrder: 3 } } },
      // The files share one lab, so they run one at a time.
      {
        extends: true,
        test: {
          name: 'e2e',
          include: [endToEnd],
          ...onControllers,
          fileParallelism: false,
          sequence: { groupOrder: 4 }
        }
      }
    ]
  }
})
