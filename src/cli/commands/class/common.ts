import pLimit from 'p-limit'
import { isInDesk } from '../../../base/desk.ts'
import { callError, exitCodeOf, internalError, type QuorateError } from '../../../base/errors.ts'
import { stripControl } from '../../../base/text/control.ts'
import { quoteShellWord } from '../../../base/text/shell-word.ts'
import { version } from '../../../base/version.ts'
import type { Building } from '../../../class/acts.ts'
import { type ClassAdjustments, readClassAdjustments } from '../../../class/adjustments.ts'
import { removeLeftCopies } from '../../../class/copies/place.ts'
import { getGradingLock, type LockSeat, makeSeatLocker, refuseWhileGrading } from '../../../class/locks.ts'
import type { SeatOnMachine } from '../../../class/seats/seat.ts'
import { maxCopies } from '../../../class/servers/placement.ts'
import {
  type ClassShipment,
  prepareMachine,
  prepareShipment,
  updateMachine
} from '../../../class/servers/prepare-machine.ts'
import type { ServerMachine } from '../../../class/servers/reach.ts'
import { ServerPool } from '../../../class/servers/server-pool.ts'
import { type ClassMember, OpenClass, requireClass, requireNamedLearners, withClassLock } from '../../../class/store.ts'
import { type ClassWork, type Done, forLearners } from '../../../class/work.ts'
import type { Course } from '../../../course/course.ts'
import { findExam, listExams } from '../../../course/grading/exam.ts'
import { loadCourse } from '../../../course/load/loader.ts'
import type { Exam } from '../../../course/schema/course.ts'
import { acquireLock, acquireLockWhenFree, type Lock, type Waiting } from '../../../progress/store/lock.ts'
import type { CliContext } from '../../context.ts'
import { withDesksCourse } from '../../course/class-course.ts'

export const refuseInDesk = (): void => {
  if (isInDesk()) throw callError('desk-option', { option: 'class' })
}

/** Opens the class of this home, for a command that does not change the class. */
export const withClass = async <T>(context: CliContext, use: (work: ClassWork) => Promise<T>): Promise<T> => {
  refuseInDesk()
  const open = new OpenClass(context.home, await requireClass(context.home))
  const serverPool = new ServerPool(open.register)
  try {
    return await use({ open, serverPool, job: context.job })
  } finally {
    serverPool.close()
  }
}

/** Says for which other command this command waits. */
const announceWaiting = (context: CliContext, textOf = context.messages.class.exam.waitingFor): Waiting => ({
  signal: context.job.signal,
  onWait: (command) => context.remark(textOf(stripControl(command)))
})

export const createSeatLocker = (context: CliContext): LockSeat =>
  makeSeatLocker(context.home, context.lab.command, announceWaiting(context, context.messages.class.waitingForSeat))

/** Opens the class for a command that holds the lock of the class. */
export const withLockedClass = <T>(context: CliContext, use: (work: ClassWork) => Promise<T>): Promise<T> =>
  withClass(context, async (work) => {
    await removeLeftCopies(work)
    return use({ ...work, lockSeat: createSeatLocker(context) })
  })

export const changeClass = <T>(context: CliContext, use: (work: ClassWork) => Promise<T>): Promise<T> =>
  withClassLock(context.home, context.lab.command, () => withLockedClass(context, use))

/**
 * Keeps some learners from being removed or moved, and then lets other commands change the class.
 * @returns a function that ends the reservation of one learner
 */
type ReserveLearners = (learners: readonly ClassMember[]) => Promise<(learner: ClassMember) => Promise<void>>

/** This function runs `use` with the lock of the class, which `use` may release early. */
type LockClass = <T>(context: CliContext, use: (release: () => Promise<void>) => Promise<T>) => Promise<T>

/** Refuses if another command has the lock. */
export const lockClassNow: LockClass = (context, use) => withClassLock(context.home, context.lab.command, use)

/** Waits for the locks. An exam must not fail because of another command, such as the `class add` that cancels it. */
export const lockClassInTurn: LockClass = async (context, use) => {
  const { home, lab } = context
  const waiting = announceWaiting(context)
  // A grade would copy the controllers of the exam, and its feedback would tell answers. The class lock stops later
  // grades.
  const { release } = await acquireLockWhenFree(getGradingLock(home), lab.command, waiting)
  return withClassLock(home, lab.command, (unlock) => release().then(() => use(unlock)), waiting).finally(release)
}

/** Opens the class for a grade. @throws environment error `class-grading` */
export const withClassToGrade = <T>(
  context: CliContext,
  lockClass: LockClass,
  use: (work: ClassWork, reserve: ReserveLearners) => Promise<T>
): Promise<T> =>
  lockClass(context, (releaseClass) =>
    withClass(context, async (work) => {
      const { home, lab } = context
      await refuseWhileGrading(home)
      await removeLeftCopies(work)
      const locks = new Map<ClassMember | 'all', Lock>([['all', await acquireLock(getGradingLock(home), lab.command)]])
      try {
        // The grader limits how many copies run at once, by the places on each machine.
        return await use({ ...work, concurrency: maxCopies }, async (learners) => {
          for (const learner of learners)
            locks.set(learner, await acquireLock(getGradingLock(home, learner), lab.command))
          await releaseClass()
          return async (learner) => locks.get(learner)?.release()
        })
      } finally {
        for (const lock of [...locks.values()].reverse()) await lock.release()
      }
    })
  )

/** Loads the course of the desks, and the instructor's exceptions. */
export const loadRules = async (
  context: CliContext,
  { open }: ClassWork
): Promise<ClassAdjustments & { readonly course: Course }> => {
  const course = await loadCourse(withDesksCourse(context).courseFolder, { folder: context.home.cache, version })
  return { course, ...(await readClassAdjustments(open, course)) }
}

/** Loads the rules for a command that goes on without the wrong entries, and names these entries. */
export const loadRulesAndWarn: typeof loadRules = async (context, work) => {
  const rules = await loadRules(context, work)
  for (const problem of rules.problems) context.remark(context.paint('bad', explainError(context, problem)))
  return rules
}

/** @param learner is named in the commands that the text advises */
export const explainError = ({ messages }: CliContext, error: QuorateError, learner?: ClassMember): string => {
  const { message, fix } = error.render(messages)
  const placeholder = new RegExp(`(?<=class \\w+ )${messages.class.anyLearner}`)
  const advice = learner === undefined ? fix : fix.replace(placeholder, () => quoteShellWord(learner.student))
  return stripControl(messages.cli.sentences([message, advice]))
}

export const requireLearner = ({ open }: ClassWork, name: string): ClassMember => {
  const [learner] = requireNamedLearners(open.register, [name])
  if (learner === undefined) throw internalError('a name without a learner')
  return learner
}

/** Runs a task for each learner, and prints the text that the task returns as soon as the task has ended. */
export const runForLearners = (
  context: CliContext,
  work: ClassWork,
  learners: readonly ClassMember[],
  task: (seat: SeatOnMachine, learner: ClassMember) => Promise<string>
): Promise<readonly Done<string>[]> => {
  let count = 0
  const told = new Set<QuorateError>()
  return forLearners(work, learners, task, (done) => {
    count += 1
    const failure = (error: QuorateError): string =>
      // All learners of a server that cannot be prepared have the same error.
      told.has(error) ? context.messages.class.sameReason : explainError(context, error, done.learner)
    const text = 'error' in done ? context.paint('bad', failure(done.error)) : done.result
    if ('error' in done) told.add(done.error)
    context.remark(`${count}/${learners.length} ${done.learner.student}: ${text}`)
  })
}

/** Prints the end of a command for several learners. @param next the advice after a success @returns the exit code */
export const printResults = (context: CliContext, results: readonly Done<string>[], next?: string): number => {
  const { messages } = context
  const failed = results.flatMap((done) => ('error' in done ? done.learner.student : []))
  const canRepeat = results.some(
    (done) => 'error' in done && !['class-exam-lost', 'class-exam-removed'].includes(done.error.code)
  )
  if (context.json) {
    const learners = results.map(({ learner: { student }, ...done }) =>
      'error' in done
        ? { student, ok: false, error: { code: done.error.code, ...done.error.render(messages) } }
        : { student, ok: true }
    )
    context.printJson({ learners, ok: failed.length === 0 })
  } else if (failed.length > 0)
    context.print(
      messages.class.failed({ names: failed.join(', '), count: failed.length, of: results.length, canRepeat })
    )
  else
    context.print(messages.cli.sentences([messages.class.done(results.length), ...(next === undefined ? [] : [next])]))
  return failed.length === 0 ? 0 : exitCodeOf.environment
}

/** Runs `use` once for each machine, when its first learner needs it. @returns the function to call for each seat */
const onceForEachMachine = async <T extends object>(
  context: CliContext,
  work: ClassWork,
  use: (machine: ServerMachine, shipment: ClassShipment) => Promise<T>
): Promise<(seat: SeatOnMachine, learner: ClassMember) => Promise<T & Omit<Building, 'lowLevel'>>> => {
  const { adjustmentsOf } = await loadRulesAndWarn(context, work)
  const shipment = await prepareShipment(context.home, work.open.register, withDesksCourse(context).courseFolder)
  const prepared = new Map<string, Promise<T>>()
  // The machines take turns, because they share the image that is built here, and members of a cluster share a pool.
  const inTurn = pLimit(1)
  return async ({ machine }, learner) => {
    const key = `${machine.server.fingerprint} ${machine.member}`
    const preparing = prepared.getOrInsertComputed(key, () =>
      inTurn(() => {
        context.remark(context.messages.class.preparing(machine.name))
        return use(machine, shipment)
      })
    )
    return { ...shipment, ...(await preparing), adjustments: adjustmentsOf(learner) }
  }
}

export const createMachinePreparer = (context: CliContext, work: ClassWork) =>
  onceForEachMachine(context, work, async (machine, shipment) => {
    const { lowLevel, buffersCommand } = await prepareMachine(
      work.serverPool,
      machine,
      work.open.register,
      shipment,
      work.job
    )
    if (lowLevel === 'allow') context.remark(context.messages.class.lowLevel(machine.name))
    if (buffersCommand) context.remark(context.messages.class.lowBuffers(machine.name, buffersCommand))
    return { lowLevel }
  })

/** The returned function gives a machine the present program and course. */
export const createMachineUpdater = (context: CliContext, work: ClassWork) =>
  onceForEachMachine(context, work, async (machine, shipment) => {
    await updateMachine(work.serverPool, machine, work.open.register, shipment, work.job)
    return {}
  })

/** The value has to be an integer if `least` is an integer. @throws call error `class-number` */
export const parseNumberOption = (
  name: string,
  typed: string | undefined,
  usual: number,
  least: number,
  most: number
): number => {
  const value = typed === undefined ? usual : Number(typed)
  const isWhole = Number.isInteger(value) || !Number.isInteger(least)
  if (!(value >= least && value <= most && isWhole)) throw callError('class-number', { name, least, most })
  return value
}

/** @throws call error `exam-unknown` */
export const requireExam = (course: Course, id: string): Exam => {
  const exam = findExam(course, id)
  if (exam !== undefined) return exam
  throw callError('exam-unknown', {
    id: id.slice(0, 80),
    known: listExams(course)
      .map((other) => other.id)
      .join(', ')
  })
}
