// The room asks the desks of a class what their learners do, each over a shell that stays open.

import { isDeepStrictEqual } from 'node:util'
import { QuorateError } from '../../base/errors.ts'
import type { CheckReport } from '../../checks/judge/outcome.ts'
import type { Course } from '../../course/course.ts'
import { extendExam, findExam } from '../../course/grading/exam.ts'
import type { Exam } from '../../course/schema/course.ts'
import { openChannelOver } from '../../engines/channel.ts'
import type { Channel } from '../../engines/engine.ts'
import { findAllowance, isExcused } from '../../grading/gradebook/adjustments.ts'
import type { Adjustment } from '../../i18n/subjects/submission-finding.ts'
import { findAttempts, findRunningAttempt, listNewExamLines } from '../../progress/journal/attempts.ts'
import { type JournalLine, readAllLines } from '../../progress/journal/journal.ts'
import { upgradeJournal } from '../../progress/journal/upgrade-journal.ts'
import type { FailedCommand, Hand } from '../../progress/store/classroom.ts'
import { makeCheckedEvent } from '../../testbed/checking/results.ts'
import type { AdjustmentsOf } from '../adjustments.ts'
import { isCopyTooOld } from '../backup/fetch.ts'
import { listClassAttempts } from '../exam/attempt.ts'
import { deskHome } from '../names.ts'
import { type ClassMember, locateFetchedDesk, locateFetchedHome } from '../store.ts'
import { atSeat, type ClassWork } from '../work.ts'
import { buildStatusScript, type DeskStatus, emptyStatus, journalBytes, readStatus } from './desk-status.ts'
import { type ExamStatus, findExamStatus } from './exam-status.ts'
import { type Standing, summarizeLearner } from './standing.ts'

/** A `silent` desk runs without answering, a `damaged` desk lacks files, and `unreachable` refers to its machine. */
export type DeskState = 'running' | 'stopped' | 'absent' | 'damaged' | 'silent' | 'unreachable'

export interface RoomRow extends Standing, ExamStatus {
  readonly student: string
  readonly name?: string | undefined
  readonly desk: DeskState
  readonly drill?: string | undefined
  readonly hand?: Hand | undefined
  readonly failed?: FailedCommand | undefined
  /** The learner last pressed a key at this time. The time is undefined unless the learner is logged in. */
  readonly activeAt?: string | undefined
  /** The learner works without the UI, and has run no check for some time. */
  readonly isUnchecked?: boolean
  /** This exam is open, and the learner has not begun it. */
  readonly notBegun?: string | undefined
  /** The desk has this many logins. */
  readonly logins?: number | undefined
  /** The progress was copied to the instructor's machine at this time. */
  readonly fetchedAt?: string | undefined
  readonly isCopyTooOld?: boolean
  /** This object says for each lab why the last `class grade` wrote no file. */
  readonly ungraded?: ClassMember['ungraded']
}

export interface RoomView {
  readonly learners: readonly RoomRow[]
  /** The instructor holds this exam. */
  readonly exam?: Pick<Exam, 'id' | 'opens' | 'closes'> | undefined
  readonly warnings: readonly string[]
}

/** The instructor may change the course and the adjustments while the room is open. */
export interface RoomRules {
  readonly course: Course
  readonly adjustmentsOf: AdjustmentsOf
}

const timeout = 5000

/** A learner without the UI who types this many milliseconds after the last check may have got further. */
const uncheckedTime = 60_000

export class Room implements Disposable {
  readonly #work: ClassWork
  /** The key of these two maps is the id of the seat. */
  readonly #channels = new Map<string, Channel>()
  readonly #statuses = new Map<string, DeskStatus>()
  /** This map has the journal of a learner's own desk. The key is the id of the learner's seat in the exam. */
  readonly #homework = new Map<string, readonly JournalLine[]>()
  /** This map has the checks that the instructor ran last for each learner. These results count only in the room. */
  readonly #ownChecks = new Map<string, readonly JournalLine[]>()
  /** Counting points takes long, so it is repeated only for other inputs. */
  readonly #standings = new Map<string, { readonly inputs: unknown; readonly standing: Standing }>()

  constructor(work: ClassWork) {
    this.#work = work
  }

  /** Makes one row for each learner. A desk that does not answer keeps its last status. */
  async look(rules: RoomRules): Promise<Omit<RoomView, 'warnings'>> {
    const { learners, exam: held } = this.#work.open.register
    const exam = findExam(rules.course, held)
    return {
      learners: await Promise.all(learners.map((learner) => this.#rowOf(learner, rules, exam))),
      exam: exam && { id: exam.id, opens: exam.opens, closes: exam.closes }
    }
  }

  noteChecks(learner: ClassMember, report: CheckReport): void {
    const at = new Date().toISOString()
    this.#ownChecks.set(
      learner.id,
      report.labs.map((lab) => ({ ...makeCheckedEvent(lab), at, previous: '' }))
    )
  }

  async ask(learner: ClassMember): Promise<DeskStatus & { readonly desk: DeskState }> {
    const desk = await this.#ask(learner).catch((error: unknown) => {
      if (!(error instanceof QuorateError)) throw error
      this.#work.serverPool.forget(learner.seat.server)
      return 'unreachable' as const
    })
    return { ...(this.#statuses.get(learner.seat.id) ?? (await this.#fetched(learner))), desk }
  }

  async #rowOf(learner: ClassMember, { course, adjustmentsOf }: RoomRules, held?: Exam): Promise<RoomRow> {
    const { desk, journal, hand, drill, failed, login } = await this.ask(learner)
    const [own, now, lines] = [adjustmentsOf(learner), Date.now(), upgradeJournal(journal)]
    const running = findRunningAttempt(lines)
    const standing = this.#standingOf(learner, course, await this.#withHomework(learner, journal), own)
    const attempts = await listClassAttempts(this.#work.open.home, learner)
    const ofDesk = findAttempts(lines).get(learner.seat.exam ?? '')
    const isAwaited =
      held !== undefined &&
      now >= Date.parse(held.opens) &&
      !isExcused(own, held.id) &&
      ![...attempts, ofDesk].some((attempt) => attempt?.exam === held.id)
    const { extraMinutes = 0, due } = findAllowance(own) ?? {}
    const findOwnExam = (id: string): Exam | undefined => {
      const exam = findExam(course, id)
      return exam && extendExam(exam, due)
    }
    const activeAt = login && now - Math.max(0, login.idle) * 1000
    const isCurrent =
      failed?.lab === standing.lab && !standing.isPassed && (failed?.at ?? '') > (running?.begunAt ?? '')
    const checkedAt = standing.checkedAt === undefined ? 0 : Date.parse(standing.checkedAt)
    const { student, name, ungraded, fetchedAt, gradedAt } = learner
    return {
      student,
      name,
      desk,
      ...standing,
      ...(desk === 'running' && {
        hand,
        drill,
        logins: login?.count,
        failed: isCurrent ? failed : undefined,
        activeAt: activeAt === undefined ? undefined : new Date(activeAt).toISOString(),
        isUnchecked: standing.lab !== undefined && login?.hasUi === false && (activeAt ?? 0) > checkedAt + uncheckedTime
      }),
      ...findExamStatus({ attempts, ofDesk, findExam: findOwnExam, extraMinutes, gradedAt }),
      notBegun: isAwaited ? held.id : undefined,
      fetchedAt,
      isCopyTooOld: isCopyTooOld(learner, now),
      ungraded
    }
  }

  /** The desk of an exam knows nothing of the homework, but the room shows the learner's total. */
  async #withHomework(learner: ClassMember, journal: readonly JournalLine[]): Promise<readonly JournalLine[]> {
    const { id, exam } = learner.seat
    if (exam === undefined) return journal
    const homework =
      this.#homework.get(id) ?? (await readAllLines(locateFetchedHome(this.#work.open.home, learner)).catch(() => []))
    this.#homework.set(id, homework)
    // The learner is still at the exam's seat, so the row keeps the exam's points after its end.
    const lines = listNewExamLines(homework, journal)
    const end = lines.findLastIndex(({ event }) => event === 'exam-ended')
    const isEnded = end > lines.findLastIndex(({ event }) => event === 'exam-begun')
    return [...homework, ...(isEnded ? lines.slice(0, end) : lines)]
  }

  #standingOf(
    learner: ClassMember,
    course: Course,
    journal: readonly JournalLine[],
    own: readonly Adjustment[]
  ): Standing {
    const checks = this.#ownChecks.get(learner.id) ?? []
    const [known, inputs] = [this.#standings.get(learner.id), [course, journal, checks, own]]
    if (known !== undefined && isDeepStrictEqual(known.inputs, inputs)) return known.standing
    const place = journal.findLastIndex(({ at }) => at <= (checks[0]?.at ?? '')) + 1
    const due = Object.fromEntries(findAllowance(own)?.due ?? [])
    const excused = own.flatMap((adjustment) => (adjustment.kind === 'excused' ? adjustment.lab : []))
    const placed = checks.map((line) => ({ ...line, workspace: journal[place - 1]?.workspace }))
    const standing = summarizeLearner(course, journal.toSpliced(place, 0, ...placed), {
      seed: learner.seed,
      due,
      excused
    })
    this.#standings.set(learner.id, { inputs, standing })
    return standing
  }

  async #fetched(learner: ClassMember): Promise<DeskStatus> {
    const status = {
      journal: await readAllLines(locateFetchedDesk(this.#work.open.home, learner)).catch(() => []),
      offset: 0
    }
    this.#statuses.set(learner.seat.id, status)
    return status
  }

  async #ask(learner: ClassMember): Promise<DeskState> {
    const { seat } = learner
    const { id } = seat
    const channel =
      this.#channels.get(id) ??
      (await atSeat(this.#work, seat, async (there) => {
        const state = await there.deskState()
        return state === 'running' ? openChannelOver(await there.startSession(['sh'])) : state
      }))
    if (typeof channel === 'string') return channel
    this.#channels.set(id, channel)
    const known = this.#statuses.get(id)
    const before = known?.offset ? known : emptyStatus
    const answer = await channel.ask(buildStatusScript(before.offset), {
      milliseconds: timeout,
      bytes: journalBytes.atOnce + 15_000
    })
    if (answer.kind === 'silent') {
      this.#channels.delete(id)
      return 'silent'
    }
    const status = readStatus(before, answer.text)
    if (status === 'damaged') return status
    this.#statuses.set(id, status)
    return 'running'
  }

  async lowerHand(learner: ClassMember): Promise<void> {
    await atSeat(this.#work, learner.seat, (seat) => seat.run(`rm -f ${deskHome.hand}`, { seconds: 10 }))
  }

  [Symbol.dispose](): void {
    for (const channel of this.#channels.values()) channel[Symbol.dispose]()
  }
}
