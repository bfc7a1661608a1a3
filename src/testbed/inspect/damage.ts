import { type NodeName, nodeNames } from '../../base/topology.ts'
import { basePackages } from '../../engines/image/recipe.ts'
import type { Damage } from '../../i18n/subjects/controllers.ts'
import { buildDamageScript, parseDamage } from '../../probes/live/damage.ts'
import { readLiveDrill } from '../../progress/store/drill.ts'
import { getSlowness, type Testbed } from '../../progress/store/testbed.ts'

/** Finds the damage to the base systems of the controllers. In a drill, the learner has to find the damage. */
export const findDamage = async (
  testbed: Testbed,
  nodes: readonly NodeName[] = nodeNames
): Promise<readonly Damage[]> => {
  if ((await readLiveDrill(testbed.home)) !== undefined) return []
  const { controllers } = testbed
  const findOn = async (node: NodeName): Promise<readonly Damage[]> => {
    using channel = await controllers.openChannel(node).catch(() => undefined)
    const script = buildDamageScript({ node, topology: controllers.identity.topology }, basePackages)
    const answer = await channel?.ask(script, { milliseconds: 3000 * getSlowness(testbed), bytes: 16_000 })
    return answer?.kind === 'output' ? parseDamage(node, answer.text) : []
  }
  return (await Promise.all(nodes.map(findOn))).flat()
}
