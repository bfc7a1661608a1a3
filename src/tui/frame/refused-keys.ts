import { isInExamDesk } from '../../base/desk.ts'
import type { Study } from '../../progress/study/build-study.ts'
import type { UiCommand } from './keys.ts'

/** Lists the commands that the rules of the open workspace refuse. No screen offers the keys of these commands. */
export const listRefusedCommands = ({ workspace: { rules, exam, labs }, course }: Study): readonly UiCommand[] => {
  const hasOnlySheets = course.labs.every(({ id, challenge }) => challenge !== undefined || !labs.includes(id))
  const refusals: readonly (readonly [isRefused: boolean, commands: readonly UiCommand[]])[] = [
    [rules.help === 'none', ['hint', 'lesson', 'production']],
    [rules.help !== 'free', ['faults']],
    [!rules.mayLeave, ['build', 'repair', 'handIn', 'today']],
    [!rules.hasDrills || (exam !== undefined && !exam.drills?.length), ['drills']],
    [exam !== undefined && hasOnlySheets, ['questions', 'skip', 'variant']],
    // A suspended UI would have no shell to go back to.
    [isInExamDesk(), ['suspend']]
  ]
  return refusals.flatMap(([isRefused, commands]) => (isRefused ? commands : []))
}
