import { nodeNames } from '../../base/topology.ts'
import { type Drill, listOfferedCauses } from '../../course/drills/drills.ts'
import { otherCause } from '../../course/drills/schema.ts'
import type { DrillAnswer } from '../outages/log.ts'
import type { Timeline } from '../outages/timeline.ts'

/** Lists the choices of a question, each as the change that it makes to the answer. */
export const listAnswerChoices = (
  { common }: Drill,
  question: keyof DrillAnswer,
  { system }: DrillAnswer,
  { commands }: Timeline
): readonly DrillAnswer[] => {
  switch (question) {
    case 'isWrong':
      return [{ isWrong: true }, { isWrong: false }]
    case 'system':
      return common.systems.map(({ id }) => ({ system: id }))
    case 'nodes':
      return [
        ...nodeNames.map((node) => ({ nodes: [node] })),
        ...nodeNames.toReversed().map((without) => ({ nodes: nodeNames.filter((node) => node !== without) })),
        { nodes: [...nodeNames] }
      ]
    case 'cause': {
      const causes = listOfferedCauses(common, system)
      return causes === undefined ? [] : [...causes.map(({ id }) => ({ cause: id })), { cause: otherCause }]
    }
    case 'evidence':
      return [...new Set(commands.map(({ text }) => text).toReversed())].map((evidence) => ({ evidence }))
  }
}
