import { withCheckpoints } from '../../../authoring/proofs/lesson/do-lesson.ts'
import type { LessonFault } from '../../../authoring/proofs/lesson/fault.ts'
import { withOwnTestbed } from '../../../authoring/proofs/recording/own-testbed.ts'
import { listStatesToRecord, recordStates, removeLeftovers } from '../../../authoring/proofs/recording/record-lab.ts'
import { recordLesson } from '../../../authoring/proofs/recording/record-lesson.ts'
import { replayLab } from '../../../authoring/proofs/recording/replay-lab.ts'
import { getStateName, type State } from '../../../authoring/proofs/states.ts'
import type { Target } from '../../../authoring/proofs/targets.ts'
import type { Course } from '../../../course/course.ts'
import type { CliContext } from '../../context.ts'
import { confirm } from '../../output/confirm.ts'
import { createLessonRun, formatLessonFault } from './lesson.ts'
import { replay } from './replay.ts'

/** Runs `quorate verify --record`, which records the states that need it, and proves all states by their recordings. */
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
    const states = listStatesToRecord(await replayLab(course, lab, { ...target, locale }), named).flat()
    if (states.length > 0) due.push({ ...target, states })
  }
  const count = due.flatMap(({ states }) => states).length
  if (count > 0 && !(await confirm(context, messages.recordings.question(count)))) return 1
  let isRefused = false
  for (const [release, ofRelease] of Map.groupBy(due, (target) => target.release)) {
    await withOwnTestbed(context.lab, { release, keeps }, job, async (own, ownStudy) => {
      const run = createLessonRun(context, own, { ...ownStudy, course }, true)
      for (const { lab, states } of ofRelease) {
        const onRefused = (refused: readonly State[]): void => {
          isRefused = true
          context.remark(messages.recordings.refused(`${lab.id}/${refused.map(getStateName).join(', ')}`))
        }
        await withCheckpoints(run, (points) => recordStates(points, lab, states, onRefused))
        if (!states.includes('lesson')) continue
        const onFault = (fault: LessonFault): void => {
          isRefused = true
          context.remark(formatLessonFault(context, lab, fault))
        }
        await recordLesson(run, lab, release, { onFault, onRefused })
      }
      // After a mistake such as a card that is off, the next recording would wait in vain for the controllers.
      if (keeps) await withCheckpoints(run, (points) => points.reach([]))
    })
  }
  for (const { lab, release } of targets) await removeLeftovers(course, lab, release)
  const exitCode = await replay(context, course, targets)
  return isRefused ? 1 : exitCode
}
