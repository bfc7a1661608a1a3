// Shared parts of the commands of `quorate class`.

import type { SeatOnSite } from '../../../class/seats/seat.ts'
import { Campus } from '../../../class/servers/campus.ts'
import { prepareSite, shipmentOf } from '../../../class/servers/prepare-site.ts'
import type { Shipment } from '../../../class/servers/program.ts'
import type { LowLevel } from '../../../class/servers/restore-trial.ts'
import { type Learner, OpenClass, requireClass, withClassLock } from '../../../class/store.ts'
import { type ClassWork, type Done, forLearners } from '../../../class/work.ts'
import { isInDesk } from '../../../desk.ts'
import { callError, exitCodeOf, type QuorateError } from '../../../errors.ts'
import { stripControl } from '../../../text.ts'
import { withDesksCourse } from '../../class-course.ts'
import type { CliContext } from '../../context.ts'

export const refuseInDesk = (): void => {
  if (isInDesk()) throw callError('desk-option', { option: 'class' })
}

/** Opens the class of this home, for a command that changes nothing of it. */
export const lookingAtClass = async <T>(context: CliContext, use: (work: ClassWork) => Promise<T>): Promise<T> => {
  refuseInDesk()
  const open = new OpenClass(context.home, await requireClass(context.home))
  const campus = new Campus(open.record)
  try {
    return await use({ open, campus, job: context.job })
  } finally {
    campus.close()
  }
}

export const changingClass = <T>(context: CliContext, use: (work: ClassWork) => Promise<T>): Promise<T> =>
  withClassLock(context.home, context.lab.command, () => lookingAtClass(context, use))

export const errorText = ({ messages }: CliContext, error: QuorateError): string => {
  const { message, fix } = error.render(messages)
  return stripControl(messages.cli.sentences([message, fix]))
}

/** Does a task for each learner, and says how each ended as soon as it has. The task returns its own words. */
export const eachLearner = (
  context: CliContext,
  work: ClassWork,
  learners: readonly Learner[],
  task: (seat: SeatOnSite, learner: Learner) => Promise<string>
): Promise<readonly Done<string>[]> => {
  let count = 0
  return forLearners(work, learners, task, (done) => {
    count += 1
    const text = 'error' in done ? context.paint('bad', errorText(context, done.error)) : done.result
    context.remark(`${count}/${learners.length} ${done.learner.student}: ${text}`)
  })
}

/** Prints the end of such a command. @param next what to do after it has succeeded @returns its exit code */
export const conclude = (context: CliContext, results: readonly Done<string>[], next?: string): number => {
  const { messages } = context
  const failed = results.flatMap((done) => ('error' in done ? done.learner.student : []))
  if (context.json) {
    const learners = results.map(({ learner: { student }, ...done }) =>
      'error' in done
        ? { student, ok: false, error: { code: done.error.code, ...done.error.render(messages) } }
        : { student, ok: true }
    )
    context.printJson({ learners, ok: failed.length === 0 })
  } else if (failed.length > 0)
    context.print(messages.class.failed({ names: failed.join(', '), count: failed.length, of: results.length }))
  else
    context.print(messages.cli.sentences([messages.class.done(results.length), ...(next === undefined ? [] : [next])]))
  return failed.length === 0 ? 0 : exitCodeOf.environment
}

/** Prepares each machine once, when its first learner needs it. @returns what prepares the machine of a seat */
export const sitePreparer = async (
  context: CliContext,
  { open, campus, job }: ClassWork
): Promise<(seat: SeatOnSite) => Promise<Shipment & { readonly lowLevel: LowLevel }>> => {
  const shipment = await shipmentOf(context.home, open.record, withDesksCourse(context).courseFolder)
  const prepared = new Map<string, Promise<LowLevel>>()
  // One after the other: they share the image that is built here, and the members of a cluster their pool.
  let last: Promise<unknown> = Promise.resolve()
  return async ({ site }) => {
    const key = `${site.server.fingerprint} ${site.member}`
    let preparing = prepared.get(key)
    if (preparing === undefined) {
      preparing = last.then(async () => {
        context.remark(context.messages.class.preparing(site.name))
        const lowLevel = await prepareSite(campus, site, open.record, shipment, job)
        if (lowLevel === 'allow') context.remark(context.messages.class.lowLevel(site.name))
        return lowLevel
      })
      prepared.set(key, preparing)
      last = preparing.catch(() => undefined)
    }
    return { ...shipment, lowLevel: await preparing }
  }
}
