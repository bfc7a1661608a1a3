// The commands of a class share these ways to call a use case, and to print what it reports.

import { callError, exitCodeOf, type QuorateError, toQuorateError } from '../../../base/errors.ts'
import { stripControl } from '../../../base/text/control.ts'
import { quoteShellWord } from '../../../base/text/shell-word.ts'
import type { ClassCall, ClassEvent } from '../../../class/call.ts'
import type { ClassMember } from '../../../class/store.ts'
import type { Done, OnDone } from '../../../class/work.ts'
import type { CliContext } from '../../context.ts'

const describeEvent = (context: CliContext, event: ClassEvent): string => {
  const texts = context.messages.class
  switch (event.kind) {
    case 'waiting-for-class':
      return texts.exam.waitingFor(stripControl(event.command))
    case 'waiting-for-seat':
      return texts.waitingForSeat(stripControl(event.command))
    case 'preparing':
      return texts.preparing(event.machine)
    case 'low-level-allowed':
      return texts.lowLevel(event.machine)
    case 'low-buffers':
      return texts.lowBuffers(event.machine, event.command)
    case 'wrong-adjustment':
      return context.paint('bad', explainError(context, event.error))
  }
}

export const toClassCall = (context: CliContext): ClassCall => {
  const { home, job, lab, courseFolder, isCourseNamed } = context
  const report = (event: ClassEvent): void => context.remark(describeEvent(context, event))
  return { home, job, command: lab.command, courseFolder, isCourseNamed, report }
}

/** @param learner is named in the commands that the text advises */
export const explainError = ({ messages }: CliContext, error: QuorateError, learner?: ClassMember): string => {
  const { message, fix } = error.render(messages)
  const placeholder = new RegExp(`(?<=class \\w+ )${messages.class.anyLearner}`)
  const advice = learner === undefined ? fix : fix.replace(placeholder, () => quoteShellWord(learner.student))
  return stripControl(messages.cli.sentences([message, advice]))
}

export const remarkOnFailure = (context: CliContext, learner: ClassMember, error: QuorateError): void =>
  context.remark(`${learner.student}: ${context.paint('bad', explainError(context, error, learner))}`)

/** The returned function prints a line for each learner who is done. */
export const remarkOnEachLearner = <T>(context: CliContext, describe: (result: T) => string): OnDone<T> => {
  // All learners of a server that cannot be prepared have the same error.
  const told = new Set<QuorateError>()
  const describeFailure = (error: QuorateError, learner: ClassMember): string => {
    const text = told.has(error) ? context.messages.class.sameReason : explainError(context, error, learner)
    told.add(error)
    return context.paint('bad', text)
  }
  return (done, count, total) => {
    // An exam moves its learners in several rounds, and each round gives its own reasons.
    if (count === 1) told.clear()
    const text = 'error' in done ? describeFailure(done.error, done.learner) : describe(done.result)
    context.remark(`${count}/${total} ${done.learner.student}: ${text}`)
  }
}

/** Prints the end of a command for several learners. @param next the advice after a success @returns the exit code */
export const printResults = (context: CliContext, results: readonly Done<unknown>[], next?: string): number => {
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

/** A class works without the scheduler, and the room says when a copy is too old. So a failure ends no command. */
export const remarkOnSchedule = (context: CliContext, error: unknown): void =>
  context.remark(context.paint('bad', explainError(context, toQuorateError(error, context.home.folder))))

/** The value has to be an integer if `least` is an integer. @throws call error `class-number` */
export const parseNumberOption = (name: string, typed: string, least: number, most: number): number => {
  const value = Number(typed)
  const isWhole = Number.isInteger(value) || !Number.isInteger(least)
  if (!(value >= least && value <= most && isWhole)) throw callError('class-number', { name, least, most })
  return value
}

export const parseDiskOption = (typed: string | undefined): number | undefined =>
  typed === undefined ? undefined : parseNumberOption('--disk', typed, 0.1, 1000)
