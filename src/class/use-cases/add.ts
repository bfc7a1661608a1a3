// This module begins a class, and adds servers and learners to it. Both can be repeated after a failure.

import { callError, QuorateError } from '../../base/errors.ts'
import { stripControl } from '../../base/text/control.ts'
import { loadCourse } from '../../course/load/loader.ts'
import { toComparable } from '../../grading/gradebook/names.ts'
import type { Enrolled, Roster } from '../../grading/gradebook/roster.ts'
import { studentId } from '../../grading/submission/submission.ts'
import { chooseDebianRelease } from '../../testbed/machines/release.ts'
import { buildSeat } from '../acts.ts'
import { ensureSchedule, type ScheduleChange } from '../backup/scheduler.ts'
import type { ClassCall } from '../call.ts'
import { resizeSeats } from '../disks.ts'
import { createCredentials, createId, enrolStudents } from '../enrol.ts'
import { refuseExamsOnOwnSeats, waitUntilSaved } from '../exam/attempt.ts'
import { adoptAttempts } from '../exam/save.ts'
import { type LockedWork, withLockedClass } from '../open.ts'
import { loadRules } from '../rules.ts'
import type { SeatOnMachine } from '../seats/seat.ts'
import { computeSeatDisk, computeSeatMemory } from '../seats/size.ts'
import { createMachinePreparer } from '../servers/machine-preparer.ts'
import { joinServer, type ServerMachine } from '../servers/reach.ts'
import type { Token } from '../servers/token.ts'
import { parseSshKey } from '../ssh-key.ts'
import {
  type ClassMember,
  type ClassRegister,
  OpenClass,
  readClass,
  requireClass,
  type Server,
  withClassLock
} from '../store.ts'
import { type Done, forLearners, type OnDone } from '../work.ts'
import { type CourseUpdate, findClassCourse, updateCourse } from './update-course.ts'

export interface Addition {
  /** The instructor has typed the ids of these learners. */
  readonly names: readonly string[]
  readonly roster: Roster | undefined
  readonly tokens: readonly Token[]
  /** Without this number of GiB, the disk space of a seat grows with the course. */
  readonly disk: number | undefined
  readonly isDeskOnly: boolean | undefined
  /** The scheduler starts Quorate from this file. */
  readonly program: string
}

/** These values stay as they are once the class has learners. */
export interface Foundation {
  readonly memory: number | undefined
  readonly firstPort: number | undefined
}

export interface AdditionListener {
  /** This function is called if a roster has students who are not in the class yet. */
  readonly confirmNewcomers: (newcomers: readonly Enrolled[]) => Promise<boolean>
  readonly confirmCourse: (update: CourseUpdate) => Promise<boolean>
  readonly onJoined: (server: Server) => void
  readonly onResized: (before: number, disk: number) => void
  readonly onNotResized: (error: QuorateError) => void
  /** This function is called before the scheduler changes this machine. */
  readonly onScheduling: (changes: readonly ScheduleChange[]) => void
  readonly onNotScheduled: (error: unknown) => void
  readonly onBuilt: OnDone<ServerMachine>
}

export interface Added {
  readonly register: ClassRegister
  /** The results have the learners as they were before their seats were built. */
  readonly results: readonly Done<ServerMachine>[]
  /** The desks of these learners do not run. */
  readonly stopped: ReadonlySet<ClassMember>
}

/** @throws call errors `class-student` and `class-twice`, and the errors of a wrong key */
const collectStudents = ({ names, roster }: Addition): readonly Enrolled[] => {
  const typed = names.map((name): Enrolled => ({ student: name.normalize('NFC').trim() }))
  const all = [...typed, ...(roster?.students ?? [])]
  const seen = new Set<string>()
  for (const { student } of all) {
    if (!studentId.safeParse(student).success)
      throw callError('class-student', { name: JSON.stringify(student.slice(0, 60)) })
    if (seen.has(toComparable(student))) throw callError('class-twice', { name: student })
    seen.add(toComparable(student))
  }
  return all.map(({ name, sshKey, ...rest }) => ({
    ...rest,
    ...(sshKey && { sshKey: parseSshKey(sshKey, rest.student) }),
    ...(name && { name: stripControl(name).replace(/\s+/g, ' ') })
  }))
}

/** Makes the register of a new class, or returns the register of an earlier call. @throws call error `class-exists` */
const foundClass = async (
  call: ClassCall,
  chosen: Foundation,
  chosenDisk: number | undefined
): Promise<ClassRegister> => {
  const known = await readClass(call.home)
  const course = await loadCourse(findClassCourse(call, known))
  const release = await chooseDebianRelease(call)
  const sizes = {
    memory: chosen.memory ?? computeSeatMemory(course),
    disk: chosenDisk ?? computeSeatDisk(course),
    firstPort: chosen.firstPort ?? 2201
  }
  if (known === undefined) {
    const credentials = await createCredentials()
    return { version: 1, id: createId(), release, ...sizes, ...credentials, servers: [], learners: [], abandoned: [] }
  }
  if (known.learners.length === 0) return { ...known, ...sizes, isDiskChosen: undefined }
  if ((['memory', 'firstPort'] as const).some((key) => chosen[key] !== undefined && chosen[key] !== known[key]))
    throw callError('class-exists', {})
  return known
}

const updateDisk = async (work: LockedWork, chosen: number | undefined, listener: AdditionListener): Promise<void> => {
  const { disk: before, isDiskChosen } = work.open.register
  if (chosen !== undefined) {
    await resizeSeats(work, chosen)
    await work.open.change({ isDiskChosen: true })
  } else if (!isDiskChosen) {
    const needed = computeSeatDisk((await loadRules(work)).course)
    // The class has its new course already, and the desks have to get that course in any case.
    await resizeSeats(work, Math.max(before, needed)).catch((error: unknown) => {
      if (!(error instanceof QuorateError)) throw error
      listener.onNotResized(error)
    })
  }
  const { disk } = work.open.register
  if (disk !== before) listener.onResized(before, disk)
}

const joinServers = async (open: OpenClass, tokens: readonly Token[], listener: AdditionListener): Promise<void> => {
  for (const token of tokens) {
    const server = await joinServer(open.register, token)
    const others = open.register.servers.filter(({ fingerprint }) => fingerprint !== server.fingerprint)
    await open.change({ servers: [...others, server] })
    listener.onJoined(server)
  }
}

/** Builds the seats of the students and all unfinished seats. Without students, it updates all seats. */
const buildSeats = async (
  work: LockedWork,
  students: readonly Enrolled[],
  { isDeskOnly }: Addition,
  { onBuilt }: AdditionListener
): Promise<Added> => {
  const named = new Set(students.map(({ student }) => toComparable(student)))
  const learners = work.open.register.learners.filter(
    ({ student, seat }) => named.size === 0 || named.has(toComparable(student)) || !seat.isReady
  )
  const stopped = new Set<ClassMember>()
  const prepare = await createMachinePreparer(work)
  const build = async (seat: SeatOnMachine, learner: ClassMember): Promise<ServerMachine> => {
    await waitUntilSaved(work.home, learner, work.job.signal)
    await adoptAttempts(work, seat, learner)
    await buildSeat(work, seat, learner, { ...(await prepare(seat, learner)), isDeskOnly })
    if ((await seat.deskState()) !== 'running') stopped.add(learner)
    return seat.machine
  }
  const results = await forLearners(work, learners, build, onBuilt)
  return { register: work.open.register, results, stopped }
}

/**
 * Adds servers and learners, and gives the class the present program and course.
 * @param foundation begins a class if the home has none
 * @returns undefined if the instructor declines
 */
export const addToClass = async (
  call: ClassCall,
  addition: Addition,
  foundation: Foundation | undefined,
  listener: AdditionListener
): Promise<Added | undefined> => {
  const { roster, tokens, program } = addition
  const students = collectStudents(addition)
  return withClassLock(call.home, call.command, async () => {
    const register = await (foundation ? foundClass(call, foundation, addition.disk) : requireClass(call.home))
    if (tokens.length + register.servers.length === 0) throw callError('class-no-server', {})
    await refuseExamsOnOwnSeats(call.home, register.learners)
    const known = new Set(register.learners.map(({ student }) => toComparable(student)))
    const newcomers = students.filter(({ student }) => !known.has(toComparable(student)))
    if (roster !== undefined && newcomers.length > 0 && !(await listener.confirmNewcomers(newcomers))) return undefined
    const joining = new OpenClass(call.home, register)
    if (!(await updateCourse(call, joining, listener.confirmCourse))) return undefined
    const { memory, disk, isDiskChosen, firstPort } = register
    // The certificate is stored before a server trusts it, because a token can be used only once.
    await joining.change({ memory, disk, isDiskChosen, firstPort })
    await joinServers(joining, tokens, listener)
    return withLockedClass(call, async (work) => {
      await updateDisk(work, addition.disk, listener)
      await enrolStudents(work, students)
      await ensureSchedule(work.open, program, listener.onScheduling).catch(listener.onNotScheduled)
      return buildSeats(work, students, addition, listener)
    })
  })
}
