import { wrapParagraph } from '../../../checks/drills/text/recording-rows.ts'
import { describeStanding } from '../../../progress/drills/standing.ts'
import { requireDrills } from '../../../progress/study/study.ts'
import { readOverview } from '../../../testbed/drills/overview.ts'
import type { CommandHandler } from '../../context.ts'
import { openStudyToRead } from '../../course/study.ts'
import { formatTable } from '../../output/table.ts'

/** Runs `quorate drill list`, which lists the drills of the course with the learner's results. */
export const run: CommandHandler<[]> = async (context) => {
  const { messages, locale, paint } = context
  const study = await openStudyToRead(context)
  requireDrills(study)
  const { drills, standings } = await readOverview(context.home, study)
  const listed = standings.map((standing, index) => ({ ...standing, title: drills.all[index]?.title[locale] ?? '' }))
  const words = messages.drill.list
  const rule =
    study.exam === undefined ? messages.cli.sentences([words.rule, messages.drill.shift.offer]) : words.ruleInExam
  const rows = formatTable(listed.map((one) => [paint('accent', one.id), one.title, describeStanding(one, messages)]))
  if (context.json) context.printJson({ drills: listed })
  else
    context.print(listed.length === 0 ? words.none : [...rows, '', ...wrapParagraph(rule, context, 'quiet')].join('\n'))
  return 0
}
