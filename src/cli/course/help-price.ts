import type { HelpKind } from '../../course/challenge/kinds.ts'
import type { CourseLab } from '../../course/course.ts'
import { describePrice, findHelpPrice } from '../../lab/actions/help.ts'
import type { Study } from '../../lab/study/build-study.ts'
import type { CliContext } from '../context.ts'
import { confirm } from '../output/confirm.ts'

/** Says what some help costs. A learner at a terminal is asked; a script that calls for help has decided already. */
export const agreeToHelp = async (
  context: CliContext,
  study: Study,
  lab: CourseLab,
  kind: HelpKind
): Promise<boolean> => {
  const price = findHelpPrice(study, lab, kind)
  if (price === undefined) return true
  context.remark(describePrice(price, context.messages))
  return !context.interactive || confirm(context, context.messages.cli.helpQuestion)
}
