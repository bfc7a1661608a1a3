import { callError } from '../../base/errors.ts'
import { requireWritable } from '../../base/files/out-file.ts'
import {
  areSameLabs,
  findHandInToResume,
  type PlannedHandIn,
  planHandIn,
  previewHandIn,
  requireResumableHandIn
} from '../../grading/hand-in/hand-in.ts'
import { savesState } from '../../grading/hand-in/saved-state.ts'
import { parseStudent, readStudent, writeStudent } from '../../grading/submission/student.ts'
import { findInterruptedHandIn } from '../../progress/store/hand-in.ts'
import { readOpenWorkspace } from '../../progress/store/manifest.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { handInAndTell } from '../grading/hand-in-output.ts'
import { remarkOnHandIn } from '../machines/interruptions.ts'
import { askLine, confirm } from '../output/confirm.ts'

interface Options {
  readonly student?: string
  readonly out?: string
  readonly resume?: boolean
  readonly discard?: boolean
}

/**
 * Plans a new hand-in, or the rest of an interrupted hand-in. The start of that one may be the last time before a
 * deadline, so it is never discarded without a warning.
 * @returns undefined if the learner declines
 */
const choosePlan = async (
  context: CliContext,
  labIds: readonly string[],
  { resume, discard }: Options
): Promise<(PlannedHandIn & { readonly wasChosen?: boolean }) | undefined> => {
  const words = context.messages.handIn
  if (resume) return planHandIn(context, labIds, await requireResumableHandIn(context, labIds))
  if ((await findInterruptedHandIn(context.home)) === undefined) return planHandIn(context, labIds)
  const found = await findHandInToResume(context)
  const canAsk = context.interactive && !context.yes
  if (found && !discard && (areSameLabs(labIds, found.handIn.labs) || (labIds.length === 0 && canAsk))) {
    context.remark(found.offer)
    if (!canAsk) context.remark(words.howToDiscard)
    if (await confirm(context, words.resumeQuestion))
      return { ...(await planHandIn(context, labIds, found.handIn)), wasChosen: true }
  }
  const planned = await planHandIn(context, labIds)
  if (!savesState(planned.plan.stops, await readOpenWorkspace(context.home))) return planned
  if (found === undefined) {
    context.remark(words.beginsAgain)
    return planned
  }
  context.remark(context.paint('warning', found.warning))
  return discard || (await confirm(context, words.discardQuestion)) ? { ...planned, wasChosen: true } : undefined
}

/** Runs `quorate submit [LAB…]`, which runs all checks and writes one file that an instructor can grade again. */
export const run: CommandHandler<[string[], Options]> = async (context, labIds, options) => {
  const words = context.messages.handIn
  const calledAt = new Date().toISOString()
  if (options.resume) await requireResumableHandIn(context, labIds)
  const known = options.student === undefined ? await readStudent(context.home) : parseStudent(options.student)
  if (known === undefined && !context.interactive) throw callError('option-missing', { name: '--student <id>' })
  if (options.out !== undefined) await requireWritable(options.out)
  if (known !== undefined) await writeStudent(context.home, known)
  const planned = await choosePlan(context, labIds, options)
  if (planned === undefined) return 1
  const {
    warnings = [],
    lines = [],
    aboutHost = [],
    estimate
  } = planned.interrupted ? {} : await previewHandIn(context, planned)
  for (const line of lines) context.remark(line)
  for (const line of aboutHost) context.remark(context.paint('warning', line))
  if (estimate !== undefined) context.remark(estimate)
  if (warnings.length > 0 && context.interactive) {
    for (const warning of warnings) context.remark(context.paint('warning', warning))
    if (!(await confirm(context, words.question))) return 1
  }
  const student = known ?? parseStudent(await askLine(context, `${words.askStudent} `))
  // A learner could work on while a question is open, so the hand-in then starts with the answer.
  const canAsk = context.interactive && !context.yes
  const hasAsked = known === undefined || (canAsk && (planned.wasChosen || warnings.length > 0))
  await handInAndTell(context, {
    ...planned,
    out: options.out,
    student,
    ...(!hasAsked && { calledAt })
  }).catch(async (error: unknown) => {
    await remarkOnHandIn(context)
    throw error
  })
  return 0
}
