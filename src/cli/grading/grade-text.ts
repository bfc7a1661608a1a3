import { describeFailure } from '../../checks/wording/failure.ts'
import { layOutFailure } from '../../checks/wording/rows.ts'
import type { GradeDocument, GradedItem, GradedLab } from '../../grading/report/document.ts'
import { describeHelp, explainLostCredit, outcomeTones } from '../../grading/report/words.ts'
import { measureWidth } from '../../render/terminal/cells.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import type { CliContext } from '../context.ts'

type Screen = Pick<CliContext, 'messages' | 'locale' | 'paint' | 'columns'>

type IsListed = (item: GradedItem) => boolean

/** Formats a grade for the terminal: the checks and questions of each lab, their credit, and the reductions. */
export const formatGrade = (screen: Screen, document: GradeDocument, isListed: IsListed = () => true): string =>
  [
    ...document.labs.map((lab) => labText(screen, lab, isListed)),
    ...(document.labs.length === 1 && document.labs[0]?.possible === document.possible
      ? []
      : [sumText(screen, document)])
  ].join('\n\n')

const sumText = (
  { messages, paint }: Screen,
  { credit, points, possible }: Omit<GradedItem, 'id' | 'kind' | 'outcome' | 'reductions' | 'title'>
): string => {
  const texts = messages.grade
  const sum = paint(credit === possible ? 'good' : 'strong', texts.of({ credit, possible }))
  return credit === points ? sum : `${sum} ${paint('quiet', `(${texts.reached({ points, possible })})`)}`
}

const labText = (screen: Screen, lab: GradedLab, isListed: IsListed): string => {
  const { messages, paint } = screen
  const outcomeWidth = Math.max(...Object.values(messages.grade.outcomes).map(measureWidth)) + 2
  return [
    paint('strong', lab.id) + (lab.title === lab.id ? '' : `  ${lab.title}`),
    '',
    ...lab.items.filter(isListed).flatMap((item) => itemRows(screen, item, outcomeWidth)),
    '',
    sumText(screen, lab),
    ...describeHelp(messages, [lab]).flatMap((text) => wrapText(text, screen.columns))
  ].join('\n')
}

const itemRows = (screen: Screen, item: GradedItem, outcomeWidth: number): readonly string[] => {
  const { messages, paint, columns } = screen
  const outcome = messages.grade.outcomes[item.outcome]
  const room = Math.max(10, columns - outcomeWidth - 2)
  const indent = ' '.repeat(outcomeWidth + 2)
  const [title = '', ...more] = wrapText(`${item.title}  ${item.credit}/${item.possible}`, room)
  const hasFailed = item.kind === 'check' && (item.outcome === 'fail' || item.outcome === 'error')
  const failure = hasFailed
    ? [...layOutFailure(describeFailure(item, screen).parts, { messages, paint, columns: columns - 4 }), '']
    : []
  const observed =
    hasFailed || item.outcome === 'pass' || item.observed === undefined
      ? []
      : [`${messages.grade.observed}: ${item.observed}`]
  return [
    `  ${paint(outcomeTones[item.outcome], outcome)}${' '.repeat(outcomeWidth - measureWidth(outcome))}${title}`,
    ...more.map((row) => indent + row),
    ...[...observed, ...explainLostCredit(messages, item)].flatMap((text) =>
      wrapText(text, room).map((row) => indent + paint('quiet', row))
    ),
    ...failure.map((row) => row && `    ${row}`)
  ]
}
