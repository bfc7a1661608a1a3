import type { CourseLab } from '../../course/course.ts'
import { dueOf, shownDue } from '../../course/due.ts'
import { Localization } from '../../course/localization.ts'
import type { CommandHandler } from '../context.ts'
import { openStudyToRead } from '../study.ts'
import { table } from '../table.ts'

/** `quorate labs`: lists the labs with the learner's progress. */
export const run: CommandHandler<[]> = async (context) => {
  const { messages, paint } = context
  const { course, progress, current, values } = await openStudyToRead(context)
  const localization = new Localization({ ...context, values })
  const rows = course.labs.map((lab) => ({ lab, at: progress.get(lab.id), due: dueOf(course.file.grading, lab.id) }))
  if (context.json) {
    context.printJson({
      labs: rows.map(({ lab, at, due }) => ({
        id: lab.id,
        title: localization.text(lab.title),
        minutes: lab.minutes,
        state: at?.state ?? 'locked',
        points: at?.points ?? 0,
        possible: lab.points,
        due
      }))
    })
    return 0
  }
  const texts = messages.cli.labs
  const tones = { locked: 'quiet', open: 'accent', passed: 'good' } as const
  const here = (lab: CourseLab): string => (lab.id === current.id ? paint('accent', texts.here) : ' ')
  const lines = table(
    rows.map(({ lab, at, due }) => {
      const state = at?.state ?? 'locked'
      return [
        here(lab),
        lab.id,
        localization.text(lab.title),
        paint(tones[state], texts.states[state]),
        texts.points(at?.points ?? 0, lab.points),
        paint('quiet', texts.minutes(lab.minutes)),
        ...(due === undefined ? [] : [texts.due(shownDue(due, context.locale))])
      ]
    })
  )
  context.print([paint('strong', localization.text(course.file.title)), ...lines].join('\n'))
  return 0
}
