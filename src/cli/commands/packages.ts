import { packageSetsOf } from '../../course/course.ts'
import { environmentError } from '../../errors.ts'
import { withLab } from '../../lab/machines/session.ts'
import { providePackages } from '../../lab/study/packages.ts'
import { openStudy, requireCourseLab } from '../../lab/study/study.ts'
import type { CommandHandler } from '../context.ts'

/** `quorate packages LAB`: fetches the packages that only this lab needs, as opening it does, and its optional ones. */
export const run: CommandHandler<[string]> = async (context, labId) => {
  const { course } = await openStudy(context.home, context.courseFolder)
  const lab = requireCourseLab(course, labId)
  const sets = packageSetsOf(lab)
  await withLab(context.lab, 'exclusively', context.job, async (open) => {
    const off = (await open.controllers.inspect()).flatMap(({ name, state }) => (state === 'running' ? [] : name))
    if (off.length > 0) throw environmentError('controllers-not-running', { nodes: off.join(', ') })
    for (const set of sets) await providePackages(open, set, context.job)
  })
  if (context.json) context.printJson({ lab: lab.id, packages: sets.flatMap(({ packages }) => packages) })
  else context.print(context.messages.cli.packages(lab.id))
  return 0
}
