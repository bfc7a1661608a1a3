// A switch between workspaces, beside a snapshot and a rollback of the same controllers.

import { quorate, solveCourse, solveMemcached, thisBuild } from './builds.ts'
import { type BenchRow, timed } from './measure.ts'

const time = (...argv: readonly string[]): Promise<number> => timed(() => quorate(thisBuild, ...argv))()

/**
 * A switch saves one workspace and restores another. So a round goes to a paused build and back, and takes the mean of the two
 * switches, and the mean of a snapshot and a rollback in each of the two workspaces.
 */
const round = async (lab: string) => {
  const saveAndRestore = async (): Promise<number> => {
    const taken = (await time('snapshot', 'save', 'bench')) + (await time('snapshot', 'restore', 'bench'))
    await quorate(thisBuild, 'snapshot', 'delete', 'bench')
    return taken
  }
  const inCourse = await saveAndRestore()
  const there = await time('challenge', lab)
  const inChallenge = await saveAndRestore()
  const back = await time('challenge', 'end')
  return { switched: (there + back) / 2, plain: (inCourse + inChallenge) / 2 }
}

const rowsUpTo = (
  lab: string,
  solve: typeof solveCourse,
  more: Pick<BenchRow, 'runs' | 'isAlone'>
): readonly BenchRow[] => {
  const rounds: Awaited<ReturnType<typeof round>>[] = []
  const common = { ...more, isLong: true, isOnlyByName: true, needsLab: true } as const
  const fromRounds = (read: (one: (typeof rounds)[number]) => number): BenchRow['run'] => {
    const left = rounds.values()
    return async () => read(left.next().value ?? { switched: Number.NaN, plain: Number.NaN })
  }
  return [
    {
      ...common,
      what: `switch with ${lab} solved: whole process`,
      unit: 'ms',
      budget: undefined,
      before: async () => {
        await solve(thisBuild)
        await quorate(thisBuild, 'challenge', lab)
        await quorate(thisBuild, 'challenge', 'end')
      },
      run: async () => {
        const one = await round(lab)
        rounds.push(one)
        return one.switched
      },
      after: () => quorate(thisBuild, 'challenge', lab, '--give-up')
    },
    {
      ...common,
      what: `switch with ${lab} solved: a snapshot plus a rollback`,
      unit: 'ms',
      budget: undefined,
      run: fromRounds(({ plain }) => plain)
    },
    {
      ...common,
      what: `switch with ${lab} solved: share of a snapshot plus a rollback`,
      unit: '%',
      budget: 120,
      run: fromRounds(({ switched, plain }) => (100 * switched) / plain)
    }
  ]
}

export const switchRows: readonly BenchRow[] = [
  ...rowsUpTo('memcached', solveMemcached, { runs: 5 }),
  ...rowsUpTo('haproxy', solveCourse, { runs: 1, isAlone: true })
]
