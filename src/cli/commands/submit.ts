import { callError } from '../../common/errors.ts'
import { requireWritable } from '../../common/out-file.ts'
import { areSameLabs, findHandInToResume, previewHandIn, requireResumableHandIn } from '../../grade/hand-in/hand-in.ts'
import { planGrading } from '../../grade/hand-in/plan.ts'
import { savesState } from '../../grade/hand-in/saved-state.ts'
import { parseStudent, readStudent, writeStudent } from '../../grade/submission/student.ts'
import { findInterruptedHandIn } from '../../lab/store/hand-in.ts'
import { readOpenWorkspace } from '../../lab/store/manifest.ts'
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
 * Decides what happens to an interrupted hand-in. Its time may be the last time before a deadline,
 * so the hand-in is never discarded without a warning.
 * @returns undefined if there is nothing to decide
 */
const chooseStart = async (
  context: CliContext,
  labIds: readonly string[],
  { discard }: Options
): Promise<'resume' | 'discard' | 'cancel' | undefined> => {
  const words = context.messages.handIn
  if ((await findInterruptedHandIn(context.home)) === undefined) return undefined
  const { stops } = await planGrading(context, labIds)
  if (!savesState(stops, await readOpenWorkspace(context.home))) return undefined
  const found = await findHandInToResume(context)
  if (found === undefined) {
    context.remark(words.beginsAgain)
    return undefined
  }
  const canAsk = context.interactive && !context.yes
  if (!discard && (areSameLabs(labIds, found.labs) || (labIds.length === 0 && canAsk))) {
    context.remark(found.offer)
    if (!canAsk) context.remark(words.howToDiscard)
    if (await confirm(context, words.resumeQuestion)) return 'resume'
  }
  context.remark(context.paint('warning', found.warning))
  return discard || (await confirm(context, words.discardQuestion)) ? 'discard' : 'cancel'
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
  const start = options.resume ? undefined : await chooseStart(context, labIds, options)
  if (start === 'cancel') return 1
  const resume = options.resume === true || start === 'resume'
  const { warnings = [], lines = [], aboutHost = [], estimate } = resume ? {} : await previewHandIn(context, labIds)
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
  const hasAsked = known === undefined || (canAsk && (start !== undefined || warnings.length > 0))
  await handInAndTell(context, {
    labs: labIds,
    out: options.out,
    student,
    resume,
    ...(!hasAsked && { calledAt })
  }).catch(async (error: unknown) => {
    await remarkOnHandIn(context)
    throw error
  })
  return 0
}
