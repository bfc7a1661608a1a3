// Values of repeated runs, and the table that shows them against their budgets. Pure, but for the clock.

import type { Build } from './builds.ts'

/** The unit of a row's values. */
export type Unit = 'ms' | 'MB' | 'B/s' | '%'

/** One thing that is measured. */
export interface BenchRow {
  readonly what: string
  readonly unit: Unit
  /** This is the highest acceptable value. `release` allows `releaseFactor` times the value of the last release in the same run. */
  readonly budget: number | 'release' | undefined
  /** With the budget `release`, this factor replaces `releaseFactor`. */
  readonly factor?: number
  /** The share of the values that the budget is for: half of them, if nothing is said. */
  readonly share?: 0.95
  /** So many runs count; one before them, which does not, warms caches. */
  readonly runs: number
  /** Measured only where it is asked for: it takes minutes. */
  readonly isOnlyByName?: true
  /** Takes so long that caches do not matter: every run counts. */
  readonly isLong?: true
  /** No other controllers may run beside this row, so the builds cannot take turns. Its ratio is less certain. */
  readonly isAlone?: true
  /** Does it once and gives the value. */
  readonly run: (build: Build) => Promise<number>
  /** Makes what has to be there before each run, and is not measured. */
  readonly prepare?: (build: Build) => Promise<unknown>
  /** Done once, before the first run and after the last. */
  readonly before?: (build: Build) => Promise<unknown>
  readonly after?: (build: Build) => Promise<unknown>
  /** Whether a lab with its three controllers has to run. */
  readonly needsLab: boolean
}

/** A row with what was seen. */
export interface Measured extends Pick<BenchRow, 'what' | 'unit' | 'budget' | 'factor' | 'share'> {
  readonly values: readonly number[]
  readonly valuesOfRelease?: readonly number[] | undefined
}

/** The ratio of a short command differs by up to 0.15 between runs, so one result near this factor proves little. */
const releaseFactor = 1.1

/** The value that a share of the sorted values does not exceed (nearest rank). */
export const percentile = (values: readonly number[], share: number): number => {
  const sorted = values.toSorted((a, b) => a - b)
  return sorted[Math.max(Math.ceil(share * sorted.length) - 1, 0)] ?? Number.NaN
}

/** How long something takes, in milliseconds. */
export const timed =
  <Argv extends readonly unknown[] = [Build]>(work: (...argv: Argv) => Promise<unknown>) =>
  async (...argv: Argv): Promise<number> => {
    const start = performance.now()
    await work(...argv)
    return performance.now() - start
  }

/**
 * Runs a row as often as it says, and once before to warm caches. The builds take turns, so that a change of this machine's speed
 * affects all of them.
 * @returns the values of each build
 */
export const measure = async (row: BenchRow, builds: readonly Build[]): Promise<readonly (readonly number[])[]> => {
  const values = builds.map((): number[] => [])
  for (const build of builds) await row.before?.(build)
  for (let count = row.isLong ? 1 : 0; count <= row.runs; count += 1) {
    for (const [index, build] of builds.entries()) {
      await row.prepare?.(build)
      const value = await row.run(build)
      if (count > 0) values[index]?.push(value)
    }
  }
  for (const build of builds) await row.after?.(build)
  return values
}

const shown = (value: number, unit: Unit): string =>
  unit === 'ms' && value >= 10_000
    ? `${(value / 1000).toFixed(1)} s`
    : `${value < 10 ? Number(value.toFixed(1)) : Math.round(value)} ${unit}`

const findLimit = ({ budget, factor = releaseFactor, valuesOfRelease = [] }: Measured): number | undefined =>
  budget === 'release' ? factor * percentile(valuesOfRelease, 0.5) : budget

/** A row without a value is over its budget, too. */
export const isOverBudget = (row: Measured): boolean => {
  const limit = findLimit(row)
  return limit !== undefined && !(percentile(row.values, row.share ?? 0.5) <= limit)
}

const cellsOf = (row: Measured): readonly string[] => {
  const { what, unit, share, values, valuesOfRelease } = row
  const [limit, median] = [findLimit(row), percentile(values, 0.5)]
  const ofRelease = valuesOfRelease && percentile(valuesOfRelease, 0.5)
  return [
    what,
    shown(median, unit),
    shown(percentile(values, 0.95), unit),
    String(values.length),
    ...(ofRelease === undefined ? ['-', '-'] : [shown(ofRelease, unit), (median / ofRelease).toFixed(2)]),
    limit === undefined ? '-' : `${shown(limit, unit)}${share === undefined ? '' : ' p95'}`,
    isOverBudget(row) ? 'OVER' : ''
  ]
}

/** Wide enough for `40.0 s` and `33 ms p95`. */
const narrow = 10

/**
 * The lines of a table that is printed while it is made: its head, and what each row says as soon as it is measured. A
 * budget is for the median, unless it says `p95`.
 */
export const tableFor = (rows: readonly Pick<BenchRow, 'what'>[]) => {
  const widest = Math.max(...rows.map(({ what }) => what.length))
  const lineOf = ([what = '', ...cells]: readonly string[]): string =>
    [what.padEnd(widest), ...cells.map((cell) => cell.padEnd(narrow))].join('  ').trimEnd()
  return {
    head: lineOf(['what', 'median', 'p95', 'runs', 'release', 'ratio', 'budget']),
    line: (row: Measured): string => lineOf(cellsOf(row))
  }
}
