import { isDeepStrictEqual } from 'node:util'
import { callError } from '../../base/errors.ts'
import { listLabChallenges, listTaskBuilds } from '../../course/challenge/challenge.ts'
import {
  type Challenge,
  formatChallengeCommand,
  getChallengeName,
  parseChallengeName
} from '../../course/challenge/kinds.ts'
import { formatComplaints } from '../../course/challenge/repairs.ts'
import { findGroup } from '../../course/grading/parts.ts'
import { fillPlaceholders } from '../../course/variables.ts'
import { withOwnCommands } from '../../i18n/invocation.ts'
import { type ChallengeRun, summarizeRun } from '../../progress/journal/challenges.ts'
import { readOpenWorkspace } from '../../progress/store/manifest.ts'
import { parseWorkspaceId } from '../../progress/store/workspace-id.ts'
import { listWholeCourse } from '../../progress/study/overview.ts'
import { describePartDate, listOwnParts, type OwnPart } from '../../progress/study/own-parts.ts'
import { openStudy } from '../../progress/study/study.ts'
import { planChallenge, readPlannedSheet } from '../../testbed/challenge/plan.ts'
import { findChallengeWorkspace, requireChallengeLab, requireTaskBuild } from '../../testbed/challenge/refusal.ts'
import { findRunToReview, keepOnlyMistakes, readReview } from '../../testbed/challenge/review.ts'
import { describeLabWork, describeResult, listLabResults } from '../../testbed/challenge/text.ts'
import { printReview, readOpenRun } from '../challenge/review.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { tellSolving } from '../machines/switch.ts'
import { confirm } from '../output/confirm.ts'
import { sayWrapped } from '../output/say.ts'
import { formatTable } from '../output/table.ts'

interface Options {
  readonly repair?: boolean
  readonly again?: boolean
  readonly giveUp?: boolean
  readonly review?: boolean
}

/** This module is loaded after the sheet is printed, because the code for engines is half of the program. */
const loadSwitch = () => import('../../testbed/challenge/open.ts')

/** Says how a run has ended, and shows its review. @returns the same information for `--json` */
const conclude = async (context: CliContext, run: ChallengeRun, isInChallenge = false): Promise<object> => {
  const review = await readReview(context, run, context)
  return printReview(context, run, isInChallenge ? keepOnlyMistakes(review) : review)
}

const printMarkdown = async (context: CliContext, markdown: string): Promise<void> => {
  const { columns, paint } = context
  const { renderMarkdown } = await import('../../render/markdown/render.ts')
  context.print(
    process.stdout.isTTY
      ? [...renderMarkdown(markdown, { columns, paint, longCode: 'whole' }), ''].join('\n')
      : withOwnCommands(markdown)
  )
}

const agreeToGiveUp = (context: CliContext, run: ChallengeRun): Promise<boolean> =>
  confirm(context, context.messages.challenge.giveUpQuestion(run))

/** Resumes a challenge, or begins a new run. @returns false if the learner declines */
const open = async (context: CliContext, challenge: Challenge, again: boolean): Promise<boolean> => {
  const words = context.messages.challenge
  const study = await openStudy(context.home, context.courseFolder)
  const plan = planChallenge(study, challenge, again)
  const { resumed, givenUp } = plan
  if (givenUp && !(await agreeToGiveUp(context, givenUp))) return false
  if (!resumed && !context.json) await printMarkdown(context, await readPlannedSheet(plan, context))
  if (resumed !== study.challenge || !resumed) context.remark(resumed ? words.resuming : words.preparing)
  await (await loadSwitch()).openChallenge(context.lab, plan, context.job, tellSolving(context))
  // The review must come after the switch. If the switch failed, the learner could finish a repair with a known
  // mistake.
  const last = givenUp ?? (study.challenge?.passedAt ? study.challenge : undefined)
  const ended = last && (await conclude(context, last, true))
  const { complaints = [] } = (await openStudy(context.home, context.courseFolder)).current
  const complaint =
    complaints.length === 0 ? undefined : fillPlaceholders(formatComplaints(complaints, context), plan.values)
  if (context.json)
    context.printJson({ challenge: summarizeRun(resumed ?? { ...plan.challenge, help: 0 }), complaint, ended })
  else {
    sayWrapped(context, resumed ? words.resumed(resumed) : words.begun[challenge.kind](challenge))
    if (complaint && !resumed && !isDeepStrictEqual(complaints, plan.shownLab.complaints))
      sayWrapped(context, words.complaint.changed)
    // The complaint is repeated, because the progress may have pushed the sheet off the screen.
    if (complaint) await printMarkdown(context, `\n### ${words.complaint.title}\n\n${complaint}`)
  }
  return true
}

/** Brings the homework back. An unfinished challenge is paused, unless the learner gives the challenge up. */
const leave = async (context: CliContext, givesUp: boolean): Promise<boolean> => {
  const words = context.messages.challenge
  const isInChallenge = parseWorkspaceId(await readOpenWorkspace(context.home)).kind === 'challenge'
  if (!isInChallenge) throw callError('challenge-none-running', {})
  const run = await readOpenRun(context.home)
  if (givesUp && run && !run.passedAt && !(await agreeToGiveUp(context, run))) return false
  context.remark(words.returning)
  await (await loadSwitch()).leaveChallenge(context.lab, givesUp ? 'give-up' : 'save', context.job)
  const paused = givesUp || run?.passedAt ? undefined : run
  const ended = run && !paused ? await conclude(context, run) : undefined
  if (context.json) context.printJson({ challenge: null, ended, paused: paused && summarizeRun(paused) })
  else
    context.print(
      [words.returned, ...(paused ? [words.paused({ ...paused, command: formatChallengeCommand(paused) })] : [])].join(
        '\n'
      )
    )
  return true
}

/** Gives up the named challenge, or else the open challenge. */
const giveUp = async (context: CliContext, challenge: Challenge | undefined): Promise<boolean> => {
  if (challenge === undefined) return leave(context, true)
  const study = await openStudy(context.home, context.courseFolder)
  // The mistakes of a repair are help with its lab, which an exam may forbid now.
  requireChallengeLab(study, challenge)
  const { id, challenge: run } = findChallengeWorkspace(study, challenge) ?? {}
  if (id === undefined || run === undefined) throw callError('challenge-not-begun', challenge)
  if (id === study.workspace.id) return leave(context, true)
  if (!(await agreeToGiveUp(context, run))) return false
  const { deleteWorkspace, withSwitch } = await import('../../testbed/workspace/switch.ts')
  await withSwitch(context.lab, context.job, (testbed) => deleteWorkspace(testbed, id))
  const ended = await conclude(context, run, study.challenge !== undefined)
  if (context.json) context.printJson({ challenge: study.challenge ? summarizeRun(study.challenge) : null, ended })
  return true
}

/** Shows the review of the named challenge, or else the review of the last run of any challenge. */
const review = async (context: CliContext, challenge: Challenge | undefined): Promise<void> => {
  const study = await openStudy(context.home, context.courseFolder)
  const run = findRunToReview(study, challenge)
  if (run === undefined)
    throw callError('no-review', { isInChallenge: study.challenge?.passedAt === undefined && !!study.challenge })
  // A review is help with its lab, which an exam may forbid now.
  requireChallengeLab(study, run)
  const ended = await conclude(context, run)
  if (context.json) context.printJson({ challenge: study.challenge ? summarizeRun(study.challenge) : null, ended })
}

const show = async (context: CliContext): Promise<void> => {
  const words = context.messages.challenge
  const study = await openStudy(context.home, context.courseFolder)
  const { challenge: run } = study
  const labs = (study.exam ? study : study.whole).course.labs.filter((lab) => listLabChallenges(lab).length > 0)
  if (context.json) {
    const challenges = labs
      .flatMap((lab) => [...listLabChallenges(lab), ...listTaskBuilds(lab)])
      .map((challenge) => ({
        ...challenge,
        best: listLabResults(study, challenge.lab).find(
          (result) => getChallengeName(result) === getChallengeName(challenge)
        )
      }))
    context.printJson({ challenge: run ? summarizeRun(run) : null, challenges })
  } else if (run)
    context.print(
      `${words.state({ ...run, result: describeResult(run, context) })}\n${run.passedAt ? words.howToEnd : words.next(run.lab)}`
    )
  else if (labs.length === 0) context.print(words.none)
  else {
    const parts = listOwnParts(listWholeCourse(study)).filter(
      (part) => part.isCounted && findGroup(part) === 'challenges'
    )
    const describePart = (part: OwnPart): string =>
      [part.id, context.messages.cli.labs.points(part.credit, part.points), describePartDate(study, part, context)]
        .filter(Boolean)
        .join(' · ')
    const rows = labs.flatMap((lab) => {
      const tasks = listTaskBuilds(lab).flatMap(({ task }) => task ?? [])
      return [
        [lab.id, describeLabWork(study, lab.id, context) || context.paint('quiet', words.notTried)],
        ...parts.filter(({ source }) => source === lab.id).map((part) => ['', describePart(part)]),
        ...(tasks.length === 0 ? [] : [['', context.paint('quiet', words.tasks(tasks))]])
      ]
    })
    context.print([...formatTable(rows), '', words.howToBegin].join('\n'))
  }
}

const nameChallenge = async (
  context: CliContext,
  name: string,
  task: string | undefined,
  asksForRepair: boolean
): Promise<Challenge> => {
  const { lab, kind } = parseChallengeName(name)
  const isRepair = asksForRepair || kind === 'repair'
  if (task === undefined) return { lab, kind: isRepair ? 'repair' : 'build' }
  if (isRepair) throw callError('repair-of-task', { lab })
  return requireTaskBuild(await openStudy(context.home, context.courseFolder), lab, task)
}

/** Runs `quorate challenge [LAB [TASK]] [--repair]`. Without a lab, it shows the open challenge or lists all. */
export const run: CommandHandler<[string | undefined, string | undefined, Options]> = async (
  context,
  lab,
  task,
  options
) => {
  const { repair = false, again = false } = options
  const named = lab === undefined ? undefined : await nameChallenge(context, lab, task, repair)
  if (options.giveUp) return (await giveUp(context, named)) ? 0 : 1
  if (options.review) return review(context, named).then(() => 0)
  const challenge = named ?? (again && !repair ? await readOpenRun(context.home) : undefined)
  if (challenge === undefined && (repair || again)) throw callError('challenge-which-lab', {})
  if (challenge === undefined) return show(context).then(() => 0)
  if (!(await open(context, challenge, again))) return 1
  if (!context.json) context.print(context.messages.challenge.next(challenge.lab))
  return 0
}

/** Runs `quorate challenge end`, which brings the learner's own cluster back. */
export const runEnd: CommandHandler<[]> = async (context) => ((await leave(context, false)) ? 0 : 1)
