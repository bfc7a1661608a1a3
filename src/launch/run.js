// This script runs `npm start`, `npm test` and the other scripts, after preparing a new enough Node, the packages and
// the build. It is plain JavaScript for Node 18 and uses no packages, because a new machine has nothing else.

import { copyFileSync, existsSync, writeFileSync } from 'node:fs'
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

const root = resolve(fileURLToPath(new URL('../..', import.meta.url)))
const messages = chooseMessages(process.env)

/** Prints to standard error; standard output belongs to the task. @param {string} text */
const say = (text) => process.stderr.write(`${text}\n`)

const [name = '', ...extra] = process.argv.slice(2)

/** The build, the tests and the tools are TypeScript. */
const hasNode = isNewEnough(process.versions.node) && canRunTypeScript(process.versions)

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

/** @type {Step} */
const buildStep = {
  isDone: () => isFresh(root, build),
  make: async () => {
    say(messages.building)
    const exitCode = await run(node, ['src/launch/build.ts'], {
      cwd: root,
      env: environment,
      stdio: ['ignore', 2, 2]
    })
    // build.ts has explained the error.
    if (exitCode !== 0) throw new SetupFailed(exitCode)
  }
}

/**
 * @typedef {object} Task
 * @property {readonly Step[]} needs
 * @property {readonly string[]} [argv] arguments for Node; without them, the needs are all there is to do
 * @property {(exitCode: number) => number} [conclude] runs at the end, and may change the exit code
 */

const biome = 'node_modules/@biomejs/biome/bin/biome'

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
  test: { needs: [packagesStep, buildStep], argv: ['test/tools/run-tests.ts', 'unit,smoke'] },
  'test:full': {
    needs: [packagesStep, buildStep],
    argv: ['test/tools/run-tests.ts', 'unit,program,browser,smoke,alone,e2e']
  },
  'test:class': onRequest('test/on-request/class.config.ts'),
  'test:accidents': onRequest('test/on-request/accidents.config.ts'),
  'test:vagrant': onRequest('test/on-request/vagrant.config.ts'),
  'test:hosts': onRequest('test/on-request/hosts.config.ts', '--exclude=test/on-request/engines/**', '--bail=1'),
  'test:engines': onRequest('test/on-request/hosts.config.ts', '--exclude=test/on-request/hosts/**'),
  prepare: { needs: [anyPackagesStep, buildStep] },
  build: { needs: [packagesStep], argv: ['src/launch/build.ts'] },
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
  const { needs, argv, conclude } = task
  for (const step of [nodeStep, ...needs]) if (!step.isDone()) await step.make()
  if (argv === undefined) return 0
  const exitCode = await run(node, [...argv, ...extra], { cwd: root, env: environment })
  return conclude ? conclude(exitCode) : exitCode
}

process.exitCode = await withExplanations(root, messages, runTask)
