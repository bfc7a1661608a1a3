import { type NodeName, nodeNames } from '../../../base/topology.ts'
import { layOutAnswers, wrapParagraph } from '../../../checks/drills/text/recording-rows.ts'
import type { DrillAnswer } from '../../../checks/outages/log.ts'
import { type Drill, listOfferedCauses } from '../../../course/drills/drills.ts'
import { loadDrills } from '../../../course/drills/read.ts'
import { otherCause } from '../../../course/drills/schema.ts'
import { nameDrillForLearner } from '../../../progress/store/drill.ts'
import { openStudy } from '../../../progress/study/study.ts'
import { changeAnswer, noteAnswer, requireLiveDrill } from '../../../testbed/drills/live.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { parseNodeName } from '../exec.ts'

interface Options {
  readonly wrong?: 'yes' | 'no'
  readonly system?: string
  readonly on?: readonly string[]
  readonly cause?: string
  readonly evidence?: string
}

const nodesIn = (typed: readonly string[]): NodeName[] => {
  const names = typed
    .flatMap((one) => one.split(','))
    .flatMap((name) => (name === 'all' ? nodeNames : parseNodeName(name, true)))
  return nodeNames.filter((node) => names.includes(node))
}

/** Lists the choices for the options that come next. */
const choicesOf = ({ common }: Drill, answer: DrillAnswer, { messages, locale }: CliContext) => {
  const words = messages.drill.answer
  const causes = listOfferedCauses(common, answer.system)
  return {
    wrong: [
      { id: 'yes', text: words.yes },
      { id: 'no', text: words.no }
    ],
    system: common.systems.map(({ id, title }) => ({ id, text: title[locale] })),
    on: [...nodeNames.map((id) => ({ id, text: '' })), { id: 'all', text: words.allNodes }],
    cause:
      causes === undefined
        ? []
        : [...causes.map(({ id, text }) => ({ id, text: text[locale] })), { id: otherCause, text: words.other }]
  }
}

/** Runs `quorate drill answer`, which changes the answer of the running drill, and shows the choices that are left. */
export const run: CommandHandler<[Options]> = async (context, { wrong, on, ...named }) => {
  const { home, messages, paint } = context
  const { course } = await openStudy(home, context.courseFolder)
  const { drill, current, read } = await requireLiveDrill(home, await loadDrills(course))
  const change: DrillAnswer = {
    ...named,
    ...(wrong === undefined ? {} : { isWrong: wrong === 'yes' }),
    ...(on === undefined ? {} : { nodes: nodesIn(on) })
  }
  const answer = changeAnswer(drill, await read(), change)
  if (Object.keys(change).length > 0) await noteAnswer(home, answer)
  const choices = choicesOf(drill, answer, context)
  if (context.json) {
    context.printJson({ drill: nameDrillForLearner(current), answer, choices })
    return 0
  }
  const words = messages.drill.answer
  const given = { wrong: answer.isWrong, system: answer.system, on: answer.nodes, cause: answer.cause }
  const open = (['wrong', 'system', 'on', 'cause'] as const).filter(
    (option) => answer.isWrong !== false && given[option] === undefined && choices[option].length > 0
  )
  const lists = open.flatMap((option) => [
    '',
    paint('strong', words.choices(`--${option}`)),
    ...choices[option].flatMap(({ id, text }) =>
      wrapParagraph(text === '' ? id : `${id}: ${text}`, context, undefined, '  ')
    )
  ])
  context.print(
    [
      paint('strong', words.title),
      ...layOutAnswers(drill, { given: answer }, context, context),
      ...lists,
      '',
      words.changeable
    ].join('\n')
  )
  return 0
}
