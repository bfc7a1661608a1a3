// This module solves labs at the same time where their needs allow it. Most solutions wait for services, or use one
// processor, so the controllers can work on several labs at once.

import { waitForAll } from '../../base/all-of.ts'
import { QuorateError } from '../../base/errors.ts'
import { type CourseLab, listNeededLabs } from '../../course/course.ts'

/** The labs that are solved side by side take turns through this object. */
export interface Turns {
  /** Runs a script. If it fails while other labs work, it runs once more, alone. `isShared` says that they may work. */
  runScript(run: (isShared: boolean) => Promise<void>): Promise<void>
  /** Does some work while no script of another lab runs. */
  runAlone(work: () => Promise<void>): Promise<void>
}

/** A lab that is solved alone never waits. */
export const noTurns: Turns = { runScript: (run) => run(false), runAlone: (work) => work() }

export const isScriptError = (error: unknown): error is QuorateError =>
  error instanceof QuorateError && ['script-failed', 'script-too-slow'].includes(error.code)

const createTurns = (): Turns => {
  const running = new Set<Promise<void>>()
  let startedScripts = 0
  let lastAlone: Promise<unknown> = Promise.resolve()
  const runAlone = (work: () => Promise<void>): Promise<void> => {
    const turn = Promise.allSettled([lastAlone, ...running]).then(work)
    lastAlone = turn.catch(() => undefined)
    return turn
  }
  const runScript: Turns['runScript'] = async (run) => {
    for (let awaited: unknown; awaited !== lastAlone; await awaited) awaited = lastAlone
    const hadCompany = running.size > 0
    startedScripts += 1
    const position = startedScripts
    const script = run(true)
    running.add(script)
    try {
      return await script
    } catch (error) {
      if (!isScriptError(error) || !(hadCompany || startedScripts > position)) throw error
    } finally {
      running.delete(script)
    }
    // The other labs may have held a lock, or made the script miss a time limit. A solution works from any state.
    await runAlone(() => run(false))
  }
  return { runScript, runAlone }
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

/** Solves labs, which are in the order of the course. After an error, the labs that are under way still end. */
export const solveSideBySide = async (
  labs: readonly CourseLab[],
  solve: (lab: CourseLab, turns: Turns) => Promise<unknown>
): Promise<void> => {
  for (const stage of planStages(labs)) {
    const turns = stage.length > 1 ? createTurns() : noTurns
    const solving = new Map<CourseLab, Promise<unknown>>()
    for (const lab of stage) {
      const needs = Promise.all(listNeededLabs({ labs }, lab).map((need) => solving.get(need)))
      solving.set(
        lab,
        needs.then(() => solve(lab, turns))
      )
    }
    await waitForAll([...solving.values()])
  }
}
