// The rollback of a partly solved course. `BENCH_OTHER=PATH/dist/bin.js` measures another build beside this one.

import { cpus } from 'node:os'
import { execaNode } from 'execa'
import { programFile } from '../../src/dev/program.ts'
import { labEnvironment } from './bench-commands.ts'
import { type BenchRow, timed } from './measure.ts'

export const other = process.env['BENCH_OTHER']

export const run = (program: string, ...argv: readonly string[]) =>
  execaNode(program, [...argv, '--yes'], { env: labEnvironment })

/** An interrupted run leaves its lab, which takes up to a quarter of an hour to solve again. */
export const solveOnce = async (last: string, solved: readonly string[]): Promise<void> => {
  if ((await run(programFile, 'snapshot', 'list')).stdout.includes(`bench-${last}`)) return
  // The time that chrony needs after a start varies too much for a short rollback.
  await run(programFile, 'goto', last, ...(last === 'memcached' ? ['--needed'] : []))
  for (const lab of solved) await run(programFile, 'solve', lab)
  await run(programFile, 'snapshot', 'save', `bench-${last}`)
}

/** Milliseconds since the boot of this machine in which a processor had nothing to do, on average. */
const idleTime = (): number => cpus().reduce((sum, { times }) => sum + times.idle, 0) / cpus().length

/** One round restores with each build in turn, so that a change of this machine's speed affects both. */
const round = async (snapshot: string) => {
  const restoreWith = (program: string) => timed(() => run(program, 'snapshot', 'restore', snapshot))()
  const otherBuild = other === undefined ? Number.NaN : await restoreWith(other)
  const idleBefore = idleTime()
  const thisBuild = await restoreWith(programFile)
  return { thisBuild, idle: idleTime() - idleBefore, otherBuild }
}

const rowsUpTo = (last: string, solved: readonly string[], runs: number): readonly BenchRow[] => {
  const rounds: ReturnType<typeof round>[] = []
  const row = (what: string, key: keyof Awaited<ReturnType<typeof round>>, budget?: number): BenchRow => {
    let count = 0
    return {
      what: `up to ${last}: ${what}`,
      unit: 'ms',
      budget,
      runs,
      isLong: true,
      isOnlyByName: true,
      needsLab: true,
      before: () => solveOnce(last, solved),
      run: async () => {
        const own = rounds[count] ?? round(`bench-${last}`)
        rounds[count] = own
        count += 1
        return (await own)[key]
      }
    }
  }
  return [
    row('rollback, whole process', 'thisBuild', last === 'memcached' ? 45_000 : 100_000),
    row('time of the rollback in which the processors are idle', 'idle'),
    ...(other === undefined ? [] : [row('rollback with the other build', 'otherBuild')])
  ]
}

export const rollbackRows: readonly BenchRow[] = [
  ...rowsUpTo('memcached', ['memcached'], 7),
  ...rowsUpTo('maintenance', ['monitoring', 'recovery', 'maintenance'], 3)
]
