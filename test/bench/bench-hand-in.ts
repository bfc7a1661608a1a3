// A hand-in of solved labs. `BENCH_OTHER=PATH/dist/bin.js` measures another build on the same controllers.

import { rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { programFile } from '../../src/dev/program.ts'
import { other, run, solveOnce } from './bench-rollback.ts'
import { type BenchRow, timed } from './measure.ts'

const file = join(tmpdir(), `quorate-bench-${process.pid}.quorate`)

const rowsFor = (name: string, last: string): readonly BenchRow[] =>
  Object.entries({ 'this build': programFile, ...(other && { 'the other build': other }) }).map(([build, program]) => ({
    what: `hand-in of ${name} with ${build}`,
    unit: 'ms',
    budget: undefined,
    runs: 1,
    isLong: true,
    isOnlyByName: true,
    needsLab: true,
    before: () => solveOnce(last, [last]),
    prepare: () => run(program, 'snapshot', 'restore', `bench-${last}`),
    run: timed(() => run(program, 'submit', '--student', 'bench', '--out', file)),
    after: () => rm(file)
  }))

export const handInRows: readonly BenchRow[] = [
  ...rowsFor('one lab', 'memcached'),
  ...rowsFor('the course', 'monitoring')
]
