import type { CheckReport } from '../../checks/judge/outcome.ts'
import type { Testbed } from '../../progress/store/testbed.ts'
import type { Study } from '../../progress/study/study.ts'
import type { CliContext } from '../context.ts'
import { sayWrapped } from '../output/say.ts'

/** Names damage to the base systems after a check that has failed, has no result, or has stopped passing. */
export const remarkOnDamage = async (
  context: CliContext,
  testbed: Testbed,
  { timeline }: Study,
  { labs }: CheckReport
): Promise<void> => {
  const hasTrouble = labs.some(({ id: labId, checks }) =>
    checks.some(({ id, outcome }) => {
      const hasPassed = timeline.present.labs[labId]?.reached[id.slice(labId.length + 1)] !== undefined
      return outcome === 'fail' || outcome === 'error' || (hasPassed && outcome === 'not-yet')
    })
  )
  if (context.json || !hasTrouble) return
  const damage = await (await import('../../testbed/inspect/damage.ts')).findDamage(testbed)
  if (damage.length > 0) sayWrapped(context, ...context.messages.accidents.damage(damage).split('\n'))
}
