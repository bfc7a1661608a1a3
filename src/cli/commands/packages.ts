import { isInDesk } from '../../base/desk.ts'
import { environmentError } from '../../base/errors.ts'
import { listPackageSets } from '../../course/course.ts'
import { openStudy, requireCourseLab } from '../../progress/study/study.ts'
import { withTestbed } from '../../testbed/machines/session.ts'
import { provideBasePackages, providePackages } from '../../testbed/solving/packages.ts'
import type { CommandHandler } from '../context.ts'

const base = 'base'

/** Runs `quorate packages base`, which fetches the packages of the base system that a learner has removed. */
const fetchRemoved: CommandHandler<[]> = async (context) => {
  if (isInDesk()) throw environmentError('desk-no-packages', {})
  const words = context.messages.accidents
  const provided = await withTestbed(context.lab, 'exclusively', context.job, (open) =>
    provideBasePackages(open, context.job)
  )
  const lines = [...provided].map(([node, names]) => words.baseFetched({ node, names: names.join(' ') }))
  if (context.json) context.printJson({ lab: base, packages: [...new Set([...provided.values()].flat())] })
  else context.print(lines.join('\n') || words.baseComplete)
  return 0
}

/** Runs `quorate packages LAB`, which fetches the packages that only this lab needs, and its optional packages. */
export const run: CommandHandler<[string]> = async (context, labId) => {
  const { course } = await openStudy(context.home, context.courseFolder)
  if (labId === base && !course.labs.some(({ id }) => id === base)) return fetchRemoved(context)
  const lab = requireCourseLab(course, labId, [base])
  const sets = listPackageSets(lab)
  await withTestbed(context.lab, 'exclusively', context.job, async (open) => {
    const off = (await open.controllers.inspect()).flatMap(({ name, state }) => (state === 'running' ? [] : name))
    if (off.length > 0) throw environmentError('controllers-not-running', { nodes: off.join(', ') })
    for (const set of sets) await providePackages(open, set, context.job)
  })
  if (context.json) context.printJson({ lab: lab.id, packages: sets.flatMap(({ packages }) => packages) })
  else context.print(context.messages.cli.packages(lab.id))
  return 0
}
