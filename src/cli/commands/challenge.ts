import { callError, QuorateError } from '../../common/errors.ts'
import { challengesOf } from '../../course/challenge/challenge.ts'
import type { Challenge } from '../../course/challenge/kinds.ts'
import { loadCourse } from '../../course/load/loader.ts'
import { beginChallenge } from '../../lab/challenge/begin.ts'
import { refuseChallenge } from '../../lab/challenge/refusal.ts'
import { describeResult, describeResults, resultsOf } from '../../lab/challenge/text.ts'
import { endSitting } from '../../lab/exam/exam.ts'
import { withLab } from '../../lab/machines/session.ts'
import { type ChallengeRun, runningChallenge } from '../../lab/store/challenges.ts'
import { appendJournal, readJournal } from '../../lab/store/journal.ts'
import { acquireUi } from '../../lab/store/lock.ts'
import { readRecord } from '../../lab/store/record.ts'
import { closedLabs } from '../../lab/study/schedule.ts'
import { openStudy, requireCourseLab } from '../../lab/study/study.ts'
import { printMistakes, readMistakes, summarizeRun } from '../challenge/review.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { askLine, confirm } from '../output/confirm.ts'
import { sayWrapped } from '../output/say.ts'
import { table } from '../output/table.ts'

/** The controllers of a challenge are thrown away, so nothing that has gone wrong on them needs a repair first. */
const accessFor = async ({ home }: CliContext) => ((await readRecord(home))?.homework ? 'to-replace' : 'exclusively')

/** The lab of a challenge that can be begun now, and the whole course. @throws call errors with the reason against it */
const requireChallenge = async ({ home, courseFolder }: CliContext, { lab: id, kind }: Challenge) => {
  const [study, course] = await Promise.all([openStudy(home, courseFolder), loadCourse(courseFolder)])
  const lab = requireCourseLab(course, id, ['end'])
  const refusal = refuseChallenge({ ...study, course, closed: closedLabs(course, Date.now()) }, lab, kind)
  if (refusal !== undefined) throw refusal
  return { course, lab }
}

/** Asks before work is thrown away, and says what the learner has reached. @returns undefined where the learner declines */
const conclude = async (context: CliContext, run: ChallengeRun): Promise<object | undefined> => {
  const words = context.messages.challenge
  const isReady = (await readRecord(context.home))?.homework !== undefined
  if (isReady && run.passedAt === undefined && !(await confirm(context, words.endQuestion(run)))) return undefined
  const mistakes = await readMistakes(context, run)
  if (!context.json) {
    context.print(words.state({ ...run, result: describeResult(run, context) }))
    await printMistakes(context, mistakes)
  }
  return { ...summarizeRun(run), mistakes }
}

const begin = async (context: CliContext, challenge: Challenge): Promise<boolean> => {
  const { job, messages } = context
  const { course, lab } = await requireChallenge(context, challenge)
  const running = runningChallenge(await readJournal(context.home))
  const ended = running && (await conclude(context, running))
  if (running && !ended) return false
  context.remark(messages.challenge.preparing)
  await withLab(context.lab, await accessFor(context), job, (open) =>
    beginChallenge(open, course, { lab, kind: challenge.kind }, job, (solved, task) =>
      context.remark(messages.cli.goto.solving(solved.id, task))
    )
  )
  if (context.json) context.printJson({ challenge: summarizeRun({ ...challenge, help: 0 }), ended })
  else sayWrapped(context, messages.challenge.begun[challenge.kind](lab.id))
  return true
}

const end = async (context: CliContext): Promise<boolean> => {
  const { home, job, messages } = context
  const run = runningChallenge(await readJournal(home))
  if (run === undefined) throw callError('challenge-none-running', {})
  const ended = await conclude(context, run)
  if (ended === undefined) return false
  const hasLab = (await readRecord(home)) !== undefined
  if (hasLab) {
    context.remark(messages.challenge.returning)
    await withLab(context.lab, await accessFor(context), job, (open) => endSitting(open, run, job))
  } else await appendJournal(home, { event: 'exam-ended', exam: run.id })
  if (context.json) context.printJson({ challenge: null, ended })
  else if (hasLab) context.print(messages.challenge.returned)
  return true
}

const show = async (context: CliContext): Promise<void> => {
  const words = context.messages.challenge
  const study = await openStudy(context.home, context.courseFolder)
  const { challenge: run } = study
  const labs = run ? [] : study.course.labs.filter((lab) => challengesOf(lab).length > 0)
  if (context.json) {
    const challenges = labs.flatMap(challengesOf).map((challenge) => ({
      ...challenge,
      best: resultsOf(study, challenge.lab).find(({ kind }) => kind === challenge.kind)
    }))
    context.printJson({ challenge: run ? summarizeRun(run) : null, challenges })
  } else if (run?.isReady === false) throw callError('challenge-interrupted', { lab: run.lab })
  else if (run)
    context.print(`${words.state({ ...run, result: describeResult(run, context) })}\n${words.next(run.lab)}`)
  else if (labs.length === 0) context.print(words.none)
  else {
    const rows = labs.map((lab) => [
      lab.id,
      describeResults(resultsOf(study, lab.id), context) || context.paint('quiet', words.notTried)
    ])
    context.print([...table(rows), '', words.howToBegin].join('\n'))
  }
}

/** An open terminal UI would not notice that the controllers have other values. */
const withoutUi = async (context: CliContext, step: () => Promise<boolean>): Promise<number> => {
  const lock = await acquireUi(context.home.uiLock, context.lab.command)
  return (await step().finally(lock.release)) ? 0 : 1
}

/** `quorate challenge [LAB] [--repair]`: begins a challenge; without a lab, shows the running one or lists all. */
export const run: CommandHandler<[string | undefined, { readonly repair?: boolean }]> = async (
  context,
  lab,
  { repair }
) => {
  if (lab === undefined && repair) throw callError('challenge-which-lab', {})
  if (lab === undefined) return show(context).then(() => 0)
  const challenge: Challenge = { lab, kind: repair ? 'repair' : 'build' }
  const code = await withoutUi(context, () => begin(context, challenge))
  if (code === 0 && !context.json) context.print(context.messages.challenge.next(lab))
  return code
}

/** `quorate challenge end`: brings the learner's own cluster back. */
export const runEnd: CommandHandler<[]> = (context) => withoutUi(context, () => end(context))

/** Begins or ends a challenge for the terminal UI, which has been left for that. @returns the lab to open next */
export const betweenUis = async (called: CliContext, request: Challenge | 'end'): Promise<string | undefined> => {
  // `--yes` was for the setup.
  const context = { ...called, yes: false }
  const { messages } = context
  const before = runningChallenge(await readJournal(context.home))
  // The learner has to read what the last mistake was, before the UI covers it.
  let hasNews = before?.kind === 'repair'
  try {
    if (request === 'end') hasNews = (await end(context)) && hasNews
    else if (before || (await confirm(context, messages.challenge.beginQuestion(request))))
      hasNews = (await begin(context, request)) && hasNews
  } catch (error) {
    if (!(error instanceof QuorateError) || context.job.signal.aborted) throw error
    // The UI would ask for the same end again.
    if (request === 'end') throw error
    const { message, fix } = error.render(messages)
    context.remark(messages.cli.sentences([message, fix]))
    hasNews = true
  }
  if (hasNews) await askLine(context, messages.exam.goOn)
  return runningChallenge(await readJournal(context.home))?.lab
}
