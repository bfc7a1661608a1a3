import { callError } from '../../common/errors.ts'
import { challengesOf } from '../../course/challenge/challenge.ts'
import type { Challenge } from '../../course/challenge/kinds.ts'
import { leaveChallenge, openChallenge } from '../../lab/challenge/open.ts'
import { findChallengeWorkspace, requireChallengeLab } from '../../lab/challenge/refusal.ts'
import { describeLabWork, describeResult, resultsOf } from '../../lab/challenge/text.ts'
import { requireRecord } from '../../lab/machines/session.ts'
import type { ChallengeRun } from '../../lab/store/challenges.ts'
import { findSnapshotsOf, readOpenWorkspace } from '../../lab/store/record.ts'
import { parseWorkspaceId } from '../../lab/store/workspace-id.ts'
import { openStudy } from '../../lab/study/study.ts'
import { deleteWorkspace, withSwitch } from '../../lab/workspace/switch.ts'
import { printMistakes, readMistakes, readOpenRun, summarizeRun } from '../challenge/review.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { tellSolving } from '../machines/switch.ts'
import { confirm } from '../output/confirm.ts'
import { sayWrapped } from '../output/say.ts'
import { table } from '../output/table.ts'

interface Options {
  readonly repair?: boolean
  readonly again?: boolean
  readonly giveUp?: boolean
}

/** Says how a run has ended, and what the mistakes of a repair were. @returns the same for `--json` */
const conclude = async (context: CliContext, run: ChallengeRun): Promise<object> => {
  const mistakes = await readMistakes(context, run)
  if (!context.json) {
    context.print(context.messages.challenge.state({ ...run, result: describeResult(run, context) }))
    await printMistakes(context, mistakes)
  }
  return { ...summarizeRun(run), mistakes }
}

const agreeToGiveUp = (context: CliContext, run: ChallengeRun): Promise<boolean> =>
  confirm(context, context.messages.challenge.giveUpQuestion(run))

/** Goes on with a challenge, or begins a new run. @returns false where the learner declines */
const open = async (context: CliContext, challenge: Challenge, again: boolean): Promise<boolean> => {
  const words = context.messages.challenge
  const study = await openStudy(context.home, context.courseFolder)
  requireChallengeLab(study, challenge)
  const known = findChallengeWorkspace(study, challenge)?.challenge
  const unfinished = known?.passedAt === undefined ? known : undefined
  const resumed = again ? undefined : unfinished
  if (again && unfinished && !(await agreeToGiveUp(context, unfinished))) return false
  if (resumed !== study.challenge || !resumed) context.remark(resumed ? words.resuming : words.preparing)
  await openChallenge(context.lab, { ...challenge, again }, context.job, tellSolving(context))
  // Not earlier: after a failure, the learner could go on with a repair whose mistake was shown.
  const last = again && unfinished ? unfinished : study.challenge?.passedAt ? study.challenge : undefined
  const ended = last && (await conclude(context, last))
  if (context.json) context.printJson({ challenge: summarizeRun(resumed ?? { ...challenge, help: 0 }), ended })
  else sayWrapped(context, resumed ? words.resumed(resumed) : words.begun[challenge.kind](challenge.lab))
  return true
}

/** Brings the homework back. An unfinished challenge is paused, unless the learner gives it up. */
const leave = async (context: CliContext, givesUp: boolean): Promise<boolean> => {
  const words = context.messages.challenge
  const isInChallenge = parseWorkspaceId(await readOpenWorkspace(context.home)).kind === 'challenge'
  if (!isInChallenge) throw callError('challenge-none-running', {})
  const run = await readOpenRun(context.home)
  if (givesUp && run && !run.passedAt && !(await agreeToGiveUp(context, run))) return false
  context.remark(words.returning)
  await leaveChallenge(context.lab, givesUp ? 'give-up' : 'save', context.job)
  const paused = givesUp || run?.passedAt ? undefined : run
  const ended = run && !paused ? await conclude(context, run) : undefined
  if (context.json) context.printJson({ challenge: null, ended, paused: paused && summarizeRun(paused) })
  else context.print([words.returned, ...(paused ? [words.paused(paused)] : [])].join('\n'))
  return true
}

/** Without a name, it gives up the open challenge. */
const giveUp = async (context: CliContext, challenge: Challenge | undefined): Promise<boolean> => {
  if (challenge === undefined) return leave(context, true)
  const study = await openStudy(context.home, context.courseFolder)
  // The mistakes of a repair are help with its lab, which an exam may forbid now.
  requireChallengeLab(study, challenge)
  const { id, challenge: run } = findChallengeWorkspace(study, challenge) ?? {}
  if (id === undefined || run === undefined) throw callError('challenge-not-begun', challenge)
  if (id === study.workspace.id) return leave(context, true)
  if (!(await agreeToGiveUp(context, run))) return false
  await withSwitch(context.lab, context.job, (lab) => deleteWorkspace(lab, id))
  const ended = await conclude(context, run)
  if (context.json) context.printJson({ challenge: study.challenge ? summarizeRun(study.challenge) : null, ended })
  return true
}

const show = async (context: CliContext): Promise<void> => {
  const words = context.messages.challenge
  const study = await openStudy(context.home, context.courseFolder)
  const { challenge: run } = study
  const labs = (study.exam ? study : study.whole).course.labs.filter((lab) => challengesOf(lab).length > 0)
  if (context.json) {
    const challenges = labs.flatMap(challengesOf).map((challenge) => ({
      ...challenge,
      best: resultsOf(study, challenge.lab).find(({ kind }) => kind === challenge.kind)
    }))
    context.printJson({ challenge: run ? summarizeRun(run) : null, challenges })
  } else if (run)
    context.print(`${words.state({ ...run, result: describeResult(run, context) })}\n${words.next(run.lab)}`)
  else if (labs.length === 0) context.print(words.none)
  else {
    const rows = labs.map(({ id }) => [
      id,
      describeLabWork(study, id, context) || context.paint('quiet', words.notTried)
    ])
    context.print([...table(rows), '', words.howToBegin].join('\n'))
  }
}

/** `quorate challenge [LAB] [--repair] [--again | --give-up]`: opens a challenge; without a lab, shows the open one or lists all. */
export const run: CommandHandler<[string | undefined, Options]> = async (context, lab, options) => {
  const { repair, again = false } = options
  const named: Challenge | undefined = lab === undefined ? undefined : { lab, kind: repair ? 'repair' : 'build' }
  if (options.giveUp) return (await giveUp(context, named)) ? 0 : 1
  const challenge = named ?? (again && !repair ? await readOpenRun(context.home) : undefined)
  if (challenge === undefined && (repair || again)) throw callError('challenge-which-lab', {})
  if (challenge === undefined) return show(context).then(() => 0)
  if (!(await open(context, { lab: challenge.lab, kind: challenge.kind }, again))) return 1
  if (!context.json) context.print(context.messages.challenge.next(challenge.lab))
  return 0
}

/** `quorate challenge end`: brings the learner's own cluster back. */
export const runEnd: CommandHandler<[]> = async (context) => ((await leave(context, false)) ? 0 : 1)

/** Opens or leaves a challenge for the terminal UI, which has been left for that. @returns whether there is a mistake to read about */
export const betweenUis = async (context: CliContext, request: Challenge | 'end'): Promise<boolean> => {
  const study = await openStudy(context.home, context.courseFolder)
  const { challenge: before } = study
  const isRepairEnded = async (): Promise<boolean> =>
    before?.kind === 'repair' && !findSnapshotsOf(await requireRecord(context.lab), study.workspace.id)
  if (request === 'end') return leave(context, false).then(isRepairEnded)
  const known = findChallengeWorkspace(study, request)
  if (!known && !(await confirm(context, context.messages.challenge.beginQuestion(request)))) return false
  // In the open challenge, its key asks for a new run.
  return open(context, request, known === study.workspace).then(isRepairEnded)
}
