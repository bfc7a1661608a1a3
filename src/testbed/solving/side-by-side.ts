// This module solves labs at the same time where their needs allow it. Most solutions wait for services, or use one
// processor, so the controllers can work on several labs at once.

import pLimit from 'p-limit'
import { waitForAll } from '../../base/all-of.ts'
import { QuorateError } from '../../base/errors.ts'
import { type CourseLab, listNeededLabs } from '../../course/course.ts'

/** The labs that are solved side by side take turns through this object. */
export interface Turns {
  /** Runs a script. If it fails while other labs work, it runs once more, alone. */
  runScript(run: () => Promise<void>, options?: { readonly usesApt: boolean }): Promise<void>
  /** Does some work while no script of another lab runs. */
  runAlone(work: () => Promise<void>): Promise<void>
}

/** A lab that is solved alone never waits. */
export const noTurns: Turns = { runScript: (run) => run(), runAlone: (work) => work() }

export const isScriptError = (error: unknown): error is QuorateError =>
  error instanceof QuorateError && ['script-failed', 'script-too-slow'].includes(error.code)

const createTurns = (): Turns => {
  // apt refuses a second call while a call runs.
  const inAptTurn = pLimit(1)
  const running = new Set<Promise<void>>()
  let startedScripts = 0
  let lastAlone: Promise<unknown> = Promise.resolve()
  const runAlone = (work: () => Promise<void>): Promise<void> => {
    const turn = Promise.allSettled([lastAlone, ...running]).then(work)
    lastAlone = turn.catch(() => undefined)
    return turn
  }
  const runBeside = async (run: () => Promise<void>): Promise<void> => {
    for (let awaited: unknown; awaited !== lastAlone; await awaited) awaited = lastAlone
    const hadCompany = running.size > 0
    startedScripts += 1
    const position = startedScripts
    const script = run()
    running.add(script)
    try {
      return await script
    } catch (error) {
      if (!isScriptError(error) || !(hadCompany || startedScripts > position)) throw error
    } finally {
      running.delete(script)
    }
    // The other labs may have held a lock, or made the script miss a time limit. A solution works from any state.
    await runAlone(run)
  }
  return {
    runScript: (run, options) => (options?.usesApt ? inAptTurn(() => runBeside(run)) : runBeside(run)),
    runAlone
  }
}

/** A lab that replaces a controller would take that controller away from the other labs. */
const mustRunAlone = ({ solvedAlone, tasks }: CourseLab): boolean =>
  solvedAlone === true || tasks.some(({ rebuilds }) => rebuilds !== undefined)

/** Divides labs into stages. The labs of one stage may be solved side by side, each after the labs that it needs. */
export const planStages = (labs: readonly CourseLab[]): readonly (readonly CourseLab[])[] => {
  if (labs.length === 0) return []
  const listNeeds = (lab: CourseLab): readonly CourseLab[] => listNeededLabs({ labs }, lab)
  const alone = labs.find((lab) => mustRunAlone(lab) && listNeeds(lab).length === 0)
  const stage = alone ? [alone] : labs.filter((lab) => ![lab, ...listNeeds(lab)].some(mustRunAlone))
  return [stage, ...planStages(labs.filter((lab) => !stage.includes(lab)))]
}

type Solve = (lab: CourseLab, turns: Turns) => Promise<unknown>

/** Makes a function that begins a lab when the lab before it has asked for its first script, so the order holds. */
const createStarter = (solve: Solve, turns: Turns): ((lab: CourseLab) => Promise<unknown>) => {
  let lastBegun = Promise.resolve()
  return async (lab) => {
    const [before, begun] = [lastBegun, Promise.withResolvers<void>()]
    lastBegun = begun.promise
    await before
    const runScript: Turns['runScript'] = (...call) => {
      begun.resolve()
      return turns.runScript(...call)
    }
    return solve(lab, { ...turns, runScript }).finally(begun.resolve)
  }
}

/** Solves labs, which are in the order of the course. After an error, the labs that are under way still end. */
export const solveSideBySide = async (labs: readonly CourseLab[], solve: Solve): Promise<void> => {
  for (const stage of planStages(labs)) {
    const begin = createStarter(solve, stage.length > 1 ? createTurns() : noTurns)
    const ends = new Map(stage.map((lab) => [lab, Promise.withResolvers<unknown>()]))
    // The later labs of a course tend to wait longer for their services, so they install first.
    for (const [lab, end] of [...ends].reverse()) {
      const needs = listNeededLabs({ labs }, lab).flatMap((need) => ends.get(need)?.promise ?? [])
      end.resolve(Promise.all(needs).then(() => begin(lab)))
    }
    await waitForAll([...ends.values()].map(({ promise }) => promise))
  }
}
