// This module has what the instructor can do while the room is open.

import { isDeepStrictEqual } from 'node:util'
import { keepFetching } from '../backup/fetch.ts'
import type { CallWork } from '../open.ts'
import { Room, type RoomView } from '../room/room.ts'
import { type ClassWarning, listWarnings } from '../room/warnings.ts'
import { type ClassRules, loadRules } from '../rules.ts'
import type { ClassMember } from '../store.ts'
import { requireLearner } from '../work.ts'
import { checkOpenLab, type LabLook, type Looking } from './look.ts'
import { type Message, tellLearners } from './talk.ts'

export interface RoomLook extends Omit<RoomView, 'warnings'> {
  readonly warnings: readonly ClassWarning[]
}

export class OpenRoom implements AsyncDisposable {
  readonly #work: CallWork
  readonly #room: Room
  #rules: ClassRules
  readonly #visits: Promise<unknown>[] = []

  constructor(work: CallWork, rules: ClassRules) {
    this.#work = work
    this.#room = new Room(work)
    this.#rules = rules
  }

  async look(): Promise<RoomLook> {
    const work = this.#work
    // `class add` may just be replacing the course.
    const next = await work.open
      .reload()
      .then(() => loadRules(work))
      .catch(() => this.#rules)
    // If the course is the same object, the room need not count the points again.
    const { course } = this.#rules
    this.#rules = isDeepStrictEqual(next.course, course) ? { ...next, course } : next
    const [view, warnings] = await Promise.all([this.#room.look(this.#rules), listWarnings(work, this.#rules)])
    return { ...view, warnings }
  }

  lowerHand(student: string): Promise<void> {
    return this.#room.lowerHand(requireLearner(this.#work, student))
  }

  /** Sends a reply to one learner, or a message to all. @throws the error of the first learner who has not got it */
  async say(message: Omit<Message, 'isReply'>, student: string | undefined): Promise<void> {
    const work = this.#work
    const learners = student === undefined ? work.open.register.learners : [requireLearner(work, student)]
    const results = await tellLearners(work, learners, { ...message, isReply: student !== undefined })
    for (const done of results) if ('error' in done) throw done.error
  }

  /** Runs the checks of a learner's lab until the signal aborts. The row of the learner shows their results, too. */
  check(student: string, looking: Looking, signal: AbortSignal, show: (look: LabLook) => void): Promise<void> {
    const work = { ...this.#work, job: { ...this.#work.job, signal } }
    return this.visit(student, (learner) =>
      checkOpenLab(work, learner, looking, (look) => {
        if (look.report) this.#room.noteChecks(learner, look.report)
        show(look)
        return true
      })
    )
  }

  /** The room stays open until this work has ended. */
  visit(student: string, use: (learner: ClassMember) => Promise<void>): Promise<void> {
    const visiting = use(requireLearner(this.#work, student))
    this.#visits.push(visiting)
    return visiting
  }

  /** Fetches the learners' progress again and again, for as long as `use` takes. */
  async keepFetchingDuring(use: () => Promise<unknown>): Promise<void> {
    const { job } = this.#work
    const over = new AbortController()
    const work = { ...this.#work, job: { ...job, signal: AbortSignal.any([job.signal, over.signal]) } }
    this.#visits.push(keepFetching(work).catch(() => undefined))
    await use().finally(() => over.abort())
  }

  async [Symbol.asyncDispose](): Promise<void> {
    // Each visit removes its note from the learner's desk.
    await Promise.allSettled(this.#visits)
    this.#room[Symbol.dispose]()
  }
}
