// `check` on solved labs. `BENCH_OTHER=PATH/dist/bin.js` measures another build beside this one.

import { execaNode } from 'execa'
import { programFile } from '../../src/dev/program.ts'
import { goToKeystone, labEnvironment, solveAll } from './bench-commands.ts'
import { other } from './bench-rollback.ts'
import { type BenchRow, timed } from './measure.ts'

const timeChecks = (program: string, labs: string): Promise<number> =>
  timed(async () => {
    const result = await execaNode(program, ['check', labs], { env: labEnvironment, reject: false })
    // Exit code 1 only means that a lab has not passed.
    if (result.exitCode !== 0 && result.exitCode !== 1) throw new Error(result.message)
  })()

const rowsOf = (labs: string, runs: number, before: () => Promise<void>): readonly BenchRow[] => {
  const common = { unit: 'ms', budget: undefined, runs, isOnlyByName: true, needsLab: true, before } as const
  // The builds take turns, so that a change of this machine's speed affects both.
  const timesOfOther: number[] = []
  return [
    {
      ...common,
      what: `whole course: check ${labs}, solved`,
      prepare: async () => other !== undefined && timesOfOther.push(await timeChecks(other, labs)),
      run: () => timeChecks(programFile, labs)
    },
    ...(other === undefined ? [] : [other]).map((program) => ({
      ...common,
      what: `whole course: check ${labs} with the other build`,
      run: async () => timesOfOther.shift() ?? timeChecks(program, labs)
    }))
  ]
}

export const galeraCheckRows = rowsOf('galera', 15, goToKeystone)
export const allChecksRows = rowsOf('--all', 7, solveAll)
