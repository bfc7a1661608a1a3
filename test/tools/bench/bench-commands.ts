// The commands that the last release has, too. Each row times the whole process of both builds.

import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { rootFolder } from '../../../src/base/root.ts'
import { openTerminal } from '../terminal.ts'
import { type Build, destroyTestbed, quorate, solveCourse, solveMemcached, thisBuild } from './builds.ts'
import { handIn } from './class.ts'
import { type BenchRow, timed } from './measure.ts'

const inCache = (name: string): string => join(rootFolder, '.cache', `bench-${name}`)
const remove = (name: string) => () => rm(inCache(name), { recursive: true, force: true })

const commandRow = (what: string, argv: readonly string[], more: Partial<BenchRow> = {}): BenchRow => ({
  what,
  unit: 'ms',
  budget: 'release',
  runs: 11,
  needsLab: true,
  run: timed((build) => quorate(build, ...argv)),
  ...more
})

const plainRow = (command: string, more: Partial<BenchRow> = {}): BenchRow =>
  commandRow(command, command.split(' '), more)

const ignoreError =
  (...argv: readonly string[]) =>
  (build: Build) =>
    quorate(build, ...argv).catch(() => undefined)

const deleteSnapshot = ignoreError('snapshot', 'delete', 'bench')

const endChallenge = ignoreError('challenge', '--give-up')

/** The mistake is new in each run, so the check cannot know yet that nothing more will change. */
const listenOnLoopback = (build: Build): Promise<string> => {
  const script = "sed -i 's/^-l .*/-l 127.0.0.1/' /etc/memcached.conf; systemctl restart memcached"
  return quorate(build, 'exec', 'all', '--', 'sh', '-c', script)
}

/** Times a command in a terminal, until the screen shows a text. */
const timeUntilShown =
  (text: RegExp, ...argv: readonly string[]) =>
  async ({ program, environment }: Build): Promise<number> => {
    const start = performance.now()
    const terminal = openTerminal([program, ...argv], { columns: 100, rows: 300 }, environment)
    await terminal.until((screen) => text.test(screen), 60_000)
    const took = performance.now() - start
    await terminal.ended
    return took
  }

const withoutLab = { needsLab: false } as const
const fewRuns = { runs: 3, isLong: true } as const
const solved = { before: solveMemcached } as const
const withWrongFile = {
  ...solved,
  runs: 5,
  prepare: listenOnLoopback,
  after: (build: Build) => quorate(build, 'snapshot', 'restore', 'bench-memcached')
} as const

const submitArgv = ['submit', '--student', 'bench', '--out', inCache('submission.quorate')]
const submitting = { prepare: remove('submission.quorate'), after: remove('submission.quorate') } as const

export const commandRows: readonly BenchRow[] = [
  plainRow('labs', { ...withoutLab, runs: 21, factor: 0.85 }),
  ...['read galera', 'drill list'].map((command) => plainRow(command, { ...withoutLab, runs: 21 })),
  ...['lint', 'verify --replay memcached'].map((command) => plainRow(command, { ...withoutLab, runs: 3 })),
  commandRow('read --all --html', ['read', '--all', '--html', inCache('site')], {
    ...withoutLab,
    runs: 5,
    prepare: remove('site'),
    after: remove('site')
  }),
  commandRow('gradebook of 200 submissions', ['gradebook', inCache('class')], {
    ...withoutLab,
    runs: 3,
    before: async (build) => build === thisBuild && handIn(inCache('class'), 200)
  }),
  plainRow('up', { ...fewRuns, prepare: destroyTestbed }),
  ...['doctor', 'status', 'exec all -- true'].map((command) => plainRow(command)),
  plainRow('snapshot list', { factor: 0.85 }),
  ...['memcached', 'haproxy', '--all'].map((labs) => commandRow(`check ${labs}, nothing done`, ['check', labs])),
  commandRow('check memcached, solved', ['check', 'memcached'], solved),
  commandRow('check memcached with a wrong file', ['check', 'memcached'], withWrongFile),
  commandRow('check memcached with a wrong file, until the first cause', [], {
    ...withWrongFile,
    run: timeUntilShown(/FAILED.*\n {4}\S/, 'check', 'memcached')
  }),
  plainRow('snapshot save bench', { ...solved, runs: 5, prepare: deleteSnapshot, after: deleteSnapshot }),
  plainRow('snapshot restore bench-memcached', { ...solved, runs: 5 }),
  plainRow('challenge galera', { ...solved, ...fewRuns, prepare: endChallenge, after: endChallenge }),
  commandRow('challenge galera, until the sheet shows', [], {
    ...fewRuns,
    budget: 1000,
    prepare: endChallenge,
    after: endChallenge,
    run: timeUntilShown(/One database on three controllers/, 'challenge', 'galera', '--yes')
  }),
  commandRow('submit memcached', [...submitArgv, 'memcached'], { ...solved, ...fewRuns, ...submitting })
]

export const onWholeCourse = { isOnlyByName: true, before: solveCourse } as const
const once = { ...onWholeCourse, runs: 1, isLong: true } as const

/** These rows take half an hour. The time of a row includes the load of the other build's idle cluster. */
export const wholeCourseRows: readonly BenchRow[] = [
  ...['galera', 'pacemaker', 'haproxy', '--all'].map((labs) =>
    commandRow(`whole course: check ${labs}`, ['check', labs], { ...onWholeCourse, runs: 7 })
  ),
  commandRow('whole course: snapshot save', ['snapshot', 'save', 'bench'], {
    ...once,
    runs: 3,
    prepare: deleteSnapshot,
    after: deleteSnapshot
  }),
  commandRow('whole course: snapshot restore', ['snapshot', 'restore', 'bench-keystone'], once)
]

export const handInRow = commandRow('hand-in of the course', submitArgv, { ...once, isAlone: true, ...submitting })
