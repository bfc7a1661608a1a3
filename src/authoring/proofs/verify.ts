import type { Outcome } from '../../checks/judge/outcome.ts'
import { type CourseLab, listNeededLabs } from '../../course/course.ts'
import { makeDefects } from '../../testbed/solving/plant.ts'
import { applySolution } from '../../testbed/solving/solve.ts'
import type { Checkpoints } from './checkpoints.ts'
import { type Observed, observeState, type ProofContext } from './observe.ts'
import { proveMistakes } from './prove-mistakes.ts'
import { listMistakes, nameRouteState, type State } from './states.ts'

/**
 * Makes states of a lab on real controllers, and runs its checks in each. Only the labs that it needs are solved: this
 * proves that it needs no others, and saves time, because rollbacks mostly wait for services.
 */
export const makeStates = async (
  points: Checkpoints,
  lab: CourseLab,
  wanted: readonly State[],
  onState: (observed: Observed) => Promise<void>,
  findKept?: ProofContext['findKept']
): Promise<void> => {
  const context = (): ProofContext => ({ ...points.contextFor(lab), findKept })
  const { study, job, onPart } = context()
  const start = listNeededLabs(study.course, lab)
  const solved = [...start, lab]
  const check = async (state: State): Promise<Outcome> => {
    await makeDefects(context().open, lab, study.values, job)
    const observed = await observeState(context(), lab, [state])
    await onState(observed)
    return observed.result.outcome
  }
  const solve = (options: { readonly route?: string }): Promise<unknown> =>
    applySolution(context().open, lab, study.values, job, options)

  /** The controllers are at this point. In the order below, a whole proof needs the fewest rollbacks. */
  let present: readonly CourseLab[] | undefined
  const goTo = async (point: readonly CourseLab[]): Promise<void> => {
    if (present !== point) await points.reach(point)
    present = point
  }
  const rollBackTo = async (point: readonly CourseLab[]): Promise<void> => {
    if (!(await points.reach(point))) await points.reach(point)
    present = point
  }

  if (wanted.includes('start')) {
    await goTo(start)
    onPart({ kind: 'red' })
    await check('start')
  }
  if (wanted.includes('solved')) {
    await goTo(start)
    onPart({ kind: 'green' })
    await solve({})
    // Learners can apply the reference solution repeatedly with `solve`, so a second run must do no harm.
    await solve({})
    // An experiment that went wrong may have left damage, which the later states must not start from.
    present = (await check('solved')) === 'pass' ? solved : undefined
    if (present === solved) await points.save(solved)
  }
  if (wanted.includes('start-again')) {
    onPart({ kind: 'again' })
    await rollBackTo(start)
    await check('start-again')
  }
  for (const { name } of lab.routes.filter((route) => wanted.includes(nameRouteState(route.name)))) {
    await goTo(start)
    onPart({ kind: 'route', name })
    present = undefined
    await solve({ route: name })
    await check(nameRouteState(name))
  }
  if (wanted.includes('solved-again')) {
    onPart({ kind: 'again' })
    await rollBackTo(solved)
    await check('solved-again')
  }
  const mistakes = listMistakes(lab, wanted)
  if (mistakes.length === 0) return
  await goTo(solved)
  await proveMistakes({ context, rollBack: () => rollBackTo(solved), onState }, lab, mistakes)
}
