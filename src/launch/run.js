// This script runs `npm start`, `npm test` and the other scripts, after preparing a new enough Node, the packages and
// the build. It is plain JavaScript for Node 18 and uses no packages, because a new machine has nothing else.

import { copyFileSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { delimiter, dirname, join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { run } from './child.js'
import { fetchNode, getFetchedNode, hasFetchedNode } from './fetch-node.js'
import { build, digestProduct, isFresh, packages } from './fresh.js'
import { chooseMessages } from './messages.js'
import { canRunTypeScript, isNewEnough } from './node-version.js'
import { hasPackages, runNpm } from './npm.js'
import { replaceFolder } from './replace-folder.js'
import { restoreTerminal } from './restore-terminal.js'
import { SetupFailed, withExplanations } from './setup-errors.js'
import { readTestArguments } from './test-arguments.js'
import { listSkipped, listSlowest, summarizeTests } from './test-summary.js'

const root = resolve(fileURLToPath(new URL('../..', import.meta.url)))
const messages = chooseMessages(process.env)

/** Prints to standard error; standard output belongs to the task. @param {string} text */
const say = (text) => process.stderr.write(`${text}\n`)

const [name = '', ...extra] = process.argv.slice(2)

/** Only the program itself is built before it runs. The tests and the tools are TypeScript. */
const hasNode = isNewEnough(process.versions.node) && (name === 'start' || canRunTypeScript(process.versions))

/** The program runs under this Node. */
const node = hasNode ? process.execPath : getFetchedNode(root)

/** The children of a task find the right Node in the PATH of this environment. */
const environment = hasNode ? process.env : { ...process.env, PATH: `${dirname(node)}${delimiter}${process.env.PATH}` }

/**
 * @typedef {object} Step a step of the setup, done completely or not at all
 * @property {() => boolean} isDone
 * @property {() => Promise<void>} make
 */

/** @type {Step} */
const nodeStep = {
  isDone: () => hasNode || hasFetchedNode(root),
  make: () => fetchNode(root, messages)
}

/** @type {Step} */
const packagesStep = {
  isDone: () => isFresh(root, packages),
  make: async () => {
    const digest = digestProduct(root, packages)
    await replaceFolder(root, 'node_modules', async (aside) => {
      say(messages.fetchingPackages)
      for (const file of ['package.json', 'package-lock.json', '.npmrc']) {
        copyFileSync(join(root, file), join(root, aside, file))
      }
      const argv = ['ci', '--include=dev', '--prefix', aside]
      await runNpm(argv, { folder: root, environment, messages })
      if (!hasPackages(join(root, aside)))
        throw new SetupFailed(3, messages.failed({ command: `npm ${argv.join(' ')}` }))
      writeFileSync(join(root, aside, packages.stampFile), digest)
      return `${aside}/node_modules`
    })
  }
}

/** This step is for `npm pack` and the like, where npm itself has installed the packages. @type {Step} */
const anyPackagesStep = { ...packagesStep, isDone: () => packagesStep.isDone() || hasPackages(root) }

/** This step runs under any Node, because there may be no newer Node while npm packs. @type {Step} */
const buildStep = {
  isDone: () => isFresh(root, build),
  make: async () => {
    say(messages.building)
    const builder = existsSync(node) ? node : process.execPath
    const exitCode = await run(builder, ['src/launch/build.js'], {
      cwd: root,
      env: environment,
      stdio: ['ignore', 2, 2]
    })
    // build.js has explained the error.
    if (exitCode !== 0) throw new SetupFailed(exitCode)
  }
}

/**
 * Reads the report of a test run, and removes it.
 * @param {string} file
 */
const takeReport = (file) => {
  try {
    return JSON.parse(readFileSync(file, 'utf8'))
  } catch {
    return undefined
  } finally {
    rmSync(file, { force: true })
  }
}

/**
 * @typedef {object} Call
 * @property {readonly string[]} extra arguments after those of the task
 * @property {NodeJS.ProcessEnv} env
 */

/**
 * @typedef {object} Task
 * @property {readonly Step[]} needs
 * @property {readonly string[]} [argv] arguments for Node; without them, the needs are all there is to do
 * @property {(extra: readonly string[]) => Promise<Call>} [prepare] first makes the call from the typed arguments
 * @property {(exitCode: number) => number} [conclude] runs at the end, and may change the exit code
 */

const testReport = `.cache/test-report-${process.pid}.json`
const vitest = ['node_modules/vitest/vitest.mjs', 'run', '--config', 'test/vitest.config.ts']
const biome = 'node_modules/@biomejs/biome/bin/biome'

/**
 * Runs tests. They may need programs, an engine and an image, which are installed only with permission.
 * @param {readonly string[]} projects of Vitest, unless the user names others
 * @returns {Task}
 */
const testTask = (projects) => ({
  needs: [packagesStep, buildStep],
  argv: [
    ...vitest,
    '--reporter=minimal',
    '--reporter=./test/support/progress.reporter.ts',
    '--reporter=json',
    `--outputFile.json=${testReport}`
  ],
  prepare: async (typed) => {
    const { extra, mayInstall, needsEngine, needsBrowser } = readTestArguments(typed, projects, process.env)
    // A run of only the unit tests asks nothing, because such a run is repeated often.
    const isPrepared = mayInstall || (needsEngine && process.stdin.isTTY)
    const options = [
      ...(mayInstall ? ['--yes'] : []),
      ...(needsEngine ? ['--engine'] : []),
      ...(needsBrowser ? ['--browser'] : [])
    ]
    const answer = isPrepared
      ? await run(node, ['test/support/prepare.ts', ...options], { cwd: root, env: environment })
      : 1
    if (answer >= 128) throw new SetupFailed(answer)
    return { extra, env: { ...environment, QUORATE_TEST_MAY_INSTALL: String(mayInstall || answer === 0) } }
  },
  conclude: (exitCode) => {
    const report = takeReport(join(root, testReport))
    const summary = summarizeTests(report, exitCode)
    for (const line of [...listSlowest(report, root), ...listSkipped(report, root), summary.line]) console.log(line)
    return summary.exitCode
  }
})

/**
 * Runs tests that take long, and have a configuration of their own.
 * @param {string} configuration
 * @param {readonly string[]} options
 * @returns {Task}
 */
const onRequest = (configuration, ...options) => ({
  needs: [packagesStep, buildStep],
  argv: ['node_modules/vitest/vitest.mjs', 'run', '--config', configuration, ...options]
})

/** @type {Readonly<Record<string, Task>>} */
const tasks = {
  start: { needs: [packagesStep, buildStep], argv: ['dist/bin.js', 'start'], conclude: restoreTerminal },
  test: testTask(['unit', 'smoke']),
  'test:full': testTask(['unit', 'program', 'browser', 'smoke', 'alone', 'e2e']),
  'test:class': onRequest('test/on-request/class.config.ts'),
  'test:accidents': onRequest('test/on-request/accidents.config.ts'),
  'test:vagrant': onRequest('test/on-request/vagrant.config.ts'),
  'test:hosts': onRequest('test/on-request/hosts.config.ts', '--exclude=test/on-request/engines/**', '--bail=1'),
  'test:engines': onRequest('test/on-request/hosts.config.ts', '--exclude=test/on-request/hosts/**'),
  prepare: { needs: [anyPackagesStep, buildStep] },
  build: { needs: [packagesStep], argv: ['src/launch/build.js'] },
  lint: { needs: [packagesStep], argv: ['test/tools/lint.ts'] },
  format: { needs: [packagesStep], argv: [biome, 'check', '--write', '--linter-enabled=false'] },
  bench: { needs: [packagesStep, buildStep], argv: ['test/tools/bench/bench.ts'] },
  prove: { needs: [packagesStep, buildStep], argv: ['test/tools/prove/prove.ts'] },
  mistakes: { needs: [packagesStep, buildStep], argv: ['test/tools/mistakes/mistakes.ts'] },
  captures: { needs: [packagesStep, buildStep], argv: ['test/tools/captures.ts'] }
}

/** @returns {Promise<number>} exit code */
const runTask = async () => {
  const task = tasks[name]
  if (task === undefined) throw new SetupFailed(2, `run.js: ${Object.keys(tasks).join(' | ')}`)
  if (!existsSync(join(root, 'package-lock.json'))) throw new SetupFailed(3, messages.noLockFile({ folder: root }))
  const { needs, argv, prepare, conclude } = task
  for (const step of argv ? [nodeStep, ...needs] : needs) if (!step.isDone()) await step.make()
  if (argv === undefined) return 0
  const call = prepare ? await prepare(extra) : { extra, env: environment }
  const exitCode = await run(node, [...argv, ...call.extra], { cwd: root, env: call.env })
  return conclude ? conclude(exitCode) : exitCode
}

process.exitCode = await withExplanations(root, messages, runTask)
