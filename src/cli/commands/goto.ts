import { callError } from '../../base/errors.ts'
import { isOfQuestions } from '../../course/course.ts'
import { findLabToResumeForFree } from '../../progress/study/resume.ts'
import {
  findSwitchForLab,
  noteLabOpened,
  openStudy,
  requireOpenableLab,
  type Study
} from '../../progress/study/study.ts'
import type { StartKind } from '../../testbed/rollback/way-to-start.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { askAndChange } from '../machines/change.ts'
import { switchForLab } from '../machines/switch.ts'

/**
 * Runs `quorate goto LAB [--needed]`, which brings the controllers to the start of a lab. A lab of another
 * workspace comes back as the learner has left it. `--needed` without a lab chooses the lab to go on with.
 */
export const run: CommandHandler<[string | undefined, { readonly needed?: boolean }?]> = async (
  context,
  named,
  options
) => {
  const study = await openStudy(context.home, context.courseFolder)
  const labId = named ?? (options?.needed ? findLabToResumeForFree(study.whole.course, study.whole.journal) : undefined)
  if (labId === undefined) throw callError('argument-missing', { name: 'lab' })
  return goToLabStart(context, study, labId, options?.needed ? 'needed' : 'earlier')
}

/** Asks, then brings the controllers to the start of a lab. A lab of questions does not change the controllers. */
export const goToLabStart = async (context: CliContext, before: Study, id: string, how: StartKind): Promise<number> => {
  const texts = context.messages.cli.goto
  const lab = requireOpenableLab(before, id)
  // `reset` is about the work that the learner sees, which may be a challenge.
  const study =
    how === 'reset' && before.challenge?.lab === id ? before : await switchForLab(context, before, lab, true)
  const { timeline, current } = study
  const isNew = findSwitchForLab(before, lab, true)?.isNew === true
  const isWhereLeft = timeline.present.labs[id] !== undefined || current.id === id
  if (study !== before && (isNew || (how !== 'reset' && isWhereLeft))) {
    await noteLabOpened(context.home, study, lab)
    if (context.json) context.printJson({ lab: id })
    else context.print(isNew ? texts.done(id) : context.messages.workspace.resumed(id))
    return 0
  }
  if (isOfQuestions(lab)) {
    await noteLabOpened(context.home, study, lab)
    if (context.json) context.printJson({ lab: lab.id })
    else context.print(context.messages.cli.questions.noControllers(lab.id))
    return 0
  }
  if ((await askAndChange(context, { kind: 'start', lab: lab.id, how })) === undefined) return 1
  if (context.json) context.printJson({ lab: lab.id })
  else context.print(texts.done(lab.id))
  return 0
}
