// The two programs that the benchmark compares. Each has its own home and controllers, because a release cannot read a newer home.

import { existsSync, mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { execa, execaNode } from 'execa'
import { rootFolder } from '../../../src/base/root.ts'
import { makeToolEnvironment, programFile } from '../program.ts'

/** The budgets compare with this commit, which is version 0.13.0. */
const lastRelease = process.env['BENCH_RELEASE'] ?? 'e5aa2e70'

export interface Build {
  readonly name: string
  readonly program: string
  readonly environment: NodeJS.ProcessEnv
}

const releaseFolder = join(rootFolder, '.cache', `release-${lastRelease}`)

export const thisBuild: Build = {
  name: 'this build',
  program: programFile,
  environment: makeToolEnvironment('bench-home')
}

export const releaseBuild: Build = {
  name: lastRelease,
  program: join(releaseFolder, 'dist', 'bin.js'),
  environment: makeToolEnvironment('bench-release-home')
}

/** Builds the last release from the history of this repository, once. */
export const buildRelease = async (): Promise<void> => {
  if (existsSync(releaseBuild.program)) return
  mkdirSync(releaseFolder, { recursive: true })
  await execa('git', ['archive', lastRelease], { cwd: rootFolder, buffer: false }).pipe('tar', ['-xC', releaseFolder])
  await execa('npm', ['run', 'build'], { cwd: releaseFolder })
}

/** Runs a command. Exit code 1 is no error, because it only means that a check has failed. */
export const quorate = async ({ program, environment }: Build, ...argv: readonly string[]): Promise<string> => {
  const result = await execaNode(program, ['--yes', ...argv], { env: environment, reject: false })
  if (result.exitCode !== 0 && result.exitCode !== 1) throw new Error(result.message)
  return result.stdout
}

/** Brings a build's controllers to a solved lab. A snapshot keeps that state, because solving takes up to a quarter of an hour. */
const solveUpTo =
  (first: string, ...later: readonly string[]) =>
  async (build: Build): Promise<void> => {
    const snapshot = `bench-${first}`
    if (solvedStates.get(build) === snapshot) return
    if ((await quorate(build, 'snapshot', 'list')).includes(snapshot)) {
      await quorate(build, 'snapshot', 'restore', snapshot)
    } else {
      // The time that chrony needs after a start varies too much for a short rollback, so the small state has no chrony.
      await quorate(build, 'goto', first, ...(first === 'memcached' ? ['--needed'] : []))
      for (const lab of [first, ...later]) await quorate(build, 'solve', lab)
      await quorate(build, 'snapshot', 'save', snapshot)
    }
    solvedStates.set(build, snapshot)
  }

const solvedStates = new Map<Build, string>()

export const solveMemcached = solveUpTo('memcached')
export const solveCourse = solveUpTo('keystone', 'monitoring')

export const destroyTestbed = async (build: Build): Promise<void> => {
  solvedStates.delete(build)
  await quorate(build, 'destroy').catch(() => undefined)
}

export const renewTestbed = (build: Build): Promise<unknown> => destroyTestbed(build).then(() => quorate(build, 'up'))
