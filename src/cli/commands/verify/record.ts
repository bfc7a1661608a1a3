import type { Course } from '../../../course/course.ts'
import { withLab } from '../../../lab/machines/session.ts'
import { Checkpoints } from '../../../prove/checkpoints.ts'
import { withOwnLab } from '../../../prove/recording/own-lab.ts'
import { recordStates, removeLeftovers, statesToRecord } from '../../../prove/recording/record-lab.ts'
import { replayLab } from '../../../prove/recording/replay-lab.ts'
import { nameOfState } from '../../../prove/states.ts'
import type { Target } from '../../../prove/targets.ts'
import { confirm } from '../../confirm.ts'
import type { CliContext } from '../../context.ts'
import { replay } from './replay.ts'

/** `quorate verify --record`: records the states that need it, and then proves all by their recordings. */
export const record = async (
  context: CliContext,
  course: Course,
  targets: readonly Target[],
  { keeps }: { readonly keeps: boolean }
): Promise<number> => {
  const { messages, locale, job } = context
  const due: Target[] = []
  for (const target of targets) {
    const { lab, named } = target
    const states = statesToRecord(await replayLab(course, lab, { ...target, locale }), named).flat()
    if (states.length > 0) due.push({ ...target, states })
  }
  const count = due.flatMap(({ states }) => states).length
  if (count > 0 && !(await confirm(context, messages.recordings.question(count)))) return 1
  let isRefused = false
  for (const [release, ofRelease] of Map.groupBy(due, (target) => target.release)) {
    await withOwnLab(context.lab, { release, keeps }, job, (own, ownStudy) =>
      withLab(own, 'exclusively', job, async (open) => {
        const study = { ...ownStudy, course }
        const points = new Checkpoints({ open, study, locale, job, records: true }, ({ id }, part) =>
          context.remark(messages.cli.verify.part(id, part))
        )
        for (const { lab, states } of ofRelease) {
          await recordStates(points, lab, states, (refused) => {
            isRefused = true
            context.remark(messages.recordings.refused(`${lab.id}/${refused.map(nameOfState).join(', ')}`))
          })
        }
        // After a mistake such as a card that is off, the next recording would wait in vain for the controllers.
        if (keeps) await points.reach([])
      })
    )
  }
  for (const { lab, release } of targets) await removeLeftovers(course, lab, release)
  const exitCode = await replay(context, course, targets)
  return isRefused ? 1 : exitCode
}
