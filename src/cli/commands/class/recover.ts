import { stat } from 'node:fs/promises'
import { QuorateError } from '../../../base/errors.ts'
import { fetchWork, recoverSeat } from '../../../class/acts.ts'
import { chooseMachines, createSeat } from '../../../class/enrol.ts'
import { refuseWhileGrading } from '../../../class/locks.ts'
import { type ClassMember, locateFetchedDesk, requireNamedLearners } from '../../../class/store.ts'
import { atSeat, type ClassWork, forLearners, getMachineKey } from '../../../class/work.ts'
import type { CommandHandler } from '../../context.ts'
import { confirm } from '../../output/confirm.ts'
import { changeClass, createMachinePreparer, printResults, runForLearners } from './common.ts'

/** A server that no longer trusts the instructor does not count as lost. Its error ends the command. */
const isLost = (work: ClassWork, { seat }: ClassMember): Promise<boolean> =>
  work.serverPool.machineOf(seat).then(
    () => false,
    (error: unknown) => {
      if (error instanceof QuorateError && ['class-server-silent', 'class-server-other'].includes(error.code))
        return true
      throw error
    }
  )

/** Gives learners new seats on machines that answer. */
const move = async (work: ClassWork, lost: readonly ClassMember[]): Promise<void> => {
  const { open } = work
  const machines = await chooseMachines(work, lost.length)
  for (const [index, { id, seat: old, otherSeats = [] }] of lost.entries()) {
    const machine = machines[index]
    if (machine === undefined) continue
    // A cluster makes no bridges while a member is away. The learner's own bridges exist on all members.
    const seat = await createSeat(
      machine,
      old.port,
      machine.server.fingerprint === old.server ? old.networks : undefined
    )
    // The seats of ended exams are lost with their machine. The own seat stays, for a recovery after the exam.
    const gone = otherSeats.filter((other) => other.exam !== undefined && getMachineKey(other) === getMachineKey(old))
    const moved = { seat: { ...seat, exam: old.exam }, otherSeats: otherSeats.filter((other) => !gone.includes(other)) }
    await open.change(({ learners, abandoned }) => ({
      learners: learners.map((learner) => (learner.id === id ? { ...learner, ...moved } : learner)),
      abandoned: [...abandoned, old, ...gone]
    }))
  }
}

/**
 * Runs `quorate class recover [LEARNER…]`, which gives learners a new desk with the work that was fetched last.
 * Without names, the command takes the learners whose desk is gone, and moves those whose machine does not answer.
 */
export const run: CommandHandler<[string[]]> = (context, names) =>
  changeClass(context, async (work) => {
    const texts = context.messages.class.recover
    const named = requireNamedLearners(work.open.register, names)
    const states = await Promise.all(named.map((learner) => isLost(work, learner)))
    const lost = named.filter((_, index) => states[index])
    const isInterrupted = ({ seat, fetchedAt }: ClassMember): boolean => !seat.isReady && fetchedAt !== undefined
    // The question changes no seat, so it does not wait for a grade that copies a seat.
    const { lockSeat: _, ...asking } = work
    const desks = await forLearners(
      asking,
      named.filter((one) => one.seat.isReady && !lost.includes(one)),
      (seat) => seat.deskState()
    )
    const gone = desks.flatMap((done) => ('result' in done && done.result === 'absent' ? done.learner : []))
    const chosen =
      names.length > 0 ? named : named.filter((one) => [...lost, ...gone].includes(one) || isInterrupted(one))
    if (chosen.length === 0) return printResults(context, [], texts.nobody)
    await refuseWhileGrading(context.home, chosen)
    const time = new Intl.DateTimeFormat(context.locale, { dateStyle: 'medium', timeStyle: 'short' })
    for (const learner of chosen) {
      // A desk that still answers loses nothing.
      const canFetch = learner.seat.isReady && !lost.includes(learner)
      const fetching = canFetch
        ? atSeat(work, learner.seat, (seat) => fetchWork(work, seat, learner))
        : Promise.reject()
      await fetching.catch(() => undefined)
      // An exam fetches all the time, and does not note the fetches in the register.
      const at = (await stat(locateFetchedDesk(context.home, learner).journal).catch(() => undefined))?.mtime
      context.remark(texts.plan({ name: learner.student, isLost: lost.includes(learner), at: at && time.format(at) }))
    }
    if (!(await confirm(context, texts.question))) return 1
    await move(work, lost)
    const learners = work.open.register.learners.filter(({ id }) => chosen.some((one) => one.id === id))
    const prepare = await createMachinePreparer(context, work)
    const results = await runForLearners(context, work, learners, async (seat, learner) => {
      const { isKept, lab } = await recoverSeat(work, seat, learner, await prepare(seat, learner))
      return isKept ? texts.kept : texts.moved({ lab, server: seat.machine.name })
    })
    return printResults(context, results, texts.next)
  })
