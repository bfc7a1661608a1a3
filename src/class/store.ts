// This module stores a class on the instructor's machine, below `class/` in the home.

import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import pLimit from 'p-limit'
import * as z from 'zod'
import { callError, environmentError } from '../base/errors.ts'
import { releases } from '../base/release.ts'
import { findNearest } from '../base/text/nearest.ts'
import { toComparable } from '../grading/gradebook/names.ts'
import { readJson, writeJson } from '../progress/store/files.ts'
import { type Home, locateHome } from '../progress/store/home.ts'
import { acquireLock, acquireLockWhenFree, type Waiting } from '../progress/store/lock.ts'
import { linkSchema, writeLogins } from './web/links.ts'

const id = z.string().regex(/^[0-9a-f]{8}$/)

const serverSchema = z.object({
  /** The fingerprint identifies the server's certificate, which all members of a cluster share. */
  fingerprint: z.string(),
  pinned: z.string(),
  /** An address is `host:port`. A cluster has the addresses of all members. */
  addresses: z.array(z.string()).min(1)
})
/** A server is LXD or Incus on one machine, or a cluster of such machines. */
export type Server = z.infer<typeof serverSchema>

const seatSchema = z.object({
  id,
  /** These keys have the fingerprint of the seat's server, and the member if the server is a cluster. */
  server: z.string(),
  member: z.string().optional(),
  /** This id names the seat's two bridges. */
  networks: id,
  /** ssh reaches the desk at this host and port. */
  host: z.string(),
  port: z.int(),
  /** The gate uses this certificate and key. */
  certificate: z.string(),
  key: z.string(),
  /** This fingerprint of the desk's ssh key is set once the desk is built. */
  hostKey: z.string().optional(),
  isReady: z.boolean(),
  /** The seat is made for this exam. A learner's own seat has no exam. */
  exam: z.string().optional(),
  /** This key is set from when the learner leaves the seat until it is open again. It has the old password. */
  parked: z.object({ password: z.string() }).optional()
})
/** A seat has everything of one learner on one machine: desk, gate, project and bridges. */
export type Seat = z.infer<typeof seatSchema>

const learnerSchema = z.object({
  id,
  student: z.string(),
  name: z.string().optional(),
  email: z.string().optional(),
  username: z.string().optional(),
  seed: z.string(),
  password: z.string(),
  /** This public ssh key comes from the roster. */
  sshKey: z.string().optional(),
  /** A new desk gets this private ssh key again. The key is in base64. */
  hostSecret: z.string().optional(),
  /** This key is absent while the first link to the web page is valid. */
  link: linkSchema.optional(),
  /** The learner logs in at this seat. */
  seat: seatSchema,
  /** These seats are switched off: the seats of ended exams, and during an exam the learner's own seat. */
  otherSeats: z.array(seatSchema).optional(),
  fetchedAt: z.string().optional(),
  /** The desk has not run since the last fetch. */
  isCopyFinal: z.literal(true).optional(),
  /** The instructor lets the learner go back to the own seat while others still take the exam. */
  isReleased: z.literal(true).optional(),
  gradedAt: z.string().optional(),
  /** This object says when each lab was graded last. Without it, `gradedAt` is the time for all labs. */
  gradedLabsAt: z.record(z.string(), z.string()).optional(),
  /** This object says for each lab why the last `class grade` wrote no file. */
  ungraded: z.record(z.string(), z.string()).optional()
})
export type ClassMember = z.infer<typeof learnerSchema>

const scheduleSchema = z.object({
  kind: z.enum(['cron', 'systemd']),
  /** Quorate has switched on that systemd runs the instructor's timers without a login. */
  hasEnabledLinger: z.literal(true).optional()
})
/** A schedule is the entry of the periodic fetch in the scheduler of the instructor's machine. */
export type Schedule = z.infer<typeof scheduleSchema>

const classSchema = z.object({
  version: z.literal(1),
  id,
  release: z.literal(releases),
  /** Each learner reserves this memory and this disk space, in GiB. */
  memory: z.number(),
  disk: z.number(),
  /** The instructor has given the disk space, which otherwise follows the course. */
  isDiskChosen: z.literal(true).optional(),
  firstPort: z.int(),
  schedule: scheduleSchema.optional(),
  /** The course of the class is copied from this folder. The built-in course has no folder here. */
  course: z.string().optional(),
  /** This exam is being held. */
  exam: z.string().optional(),
  /** The instructor's certificate and key have full rights on the servers. */
  certificate: z.string(),
  key: z.string(),
  roomLink: linkSchema.optional(),
  servers: z.array(serverSchema),
  learners: z.array(learnerSchema),
  /** These learners were removed. An exception that names such a learner is no mistake. */
  left: z.array(learnerSchema.pick({ student: true, name: true, email: true, username: true })).optional(),
  /** Learners have left these seats on machines that did not answer. The seats are removed with the class. */
  abandoned: z.array(seatSchema)
})
export type ClassRegister = z.infer<typeof classSchema>

export const getRegisterFile = (home: Home): string => join(home.folder, 'class', 'class.json')

/** `class exam` holds this lock while it runs. */
export const getExamLock = (home: Home): string => join(home.folder, 'class-exam.lock')

/** `class shell` holds this lock while it has its copy. */
export const getShellLock = (home: Home): string => join(home.folder, 'class-shell.lock')

/** Locates the copy of a learner's home from the last fetch. The copy outlives the class. */
export const locateFetchedHome = (home: Home, learner: Pick<ClassMember, 'id'>): Home => ({
  ...locateHome({ QUORATE_HOME: join(home.folder, 'class', 'learners', learner.id) }),
  cache: home.cache
})

/** Locates the copy for the desk at which the learner logs in now. The desk of an exam has a separate home. */
export const locateFetchedDesk = (home: Home, learner: Pick<ClassMember, 'id' | 'seat'>): Home => {
  const [own, { exam }] = [locateFetchedHome(home, learner), learner.seat]
  return exam === undefined
    ? own
    : { ...locateHome({ QUORATE_HOME: join(own.folder, 'exam-desks', exam) }), cache: own.cache }
}

export const listSeats = ({ seat, otherSeats = [] }: ClassMember): readonly Seat[] => [seat, ...otherSeats]

/** @param exam is undefined for the learner's own seat */
export const findSeat = (learner: ClassMember, exam: string | undefined): Seat | undefined =>
  listSeats(learner).find((seat) => seat.exam === exam)

export const readClass = (home: Home): Promise<ClassRegister | undefined> =>
  readJson(getRegisterFile(home), classSchema)

/** Reads the classes that `class remove` has ended. A damaged register is left out. */
export const readEndedClasses = async (home: Home): Promise<readonly ClassRegister[]> => {
  const folder = join(home.folder, 'class')
  const names = (await readdir(folder).catch(() => [])).filter((name) => /^class-\w+\.json$/.test(name))
  const records = await Promise.all(
    names.map((name) => readJson(join(folder, name), classSchema).catch(() => undefined))
  )
  return records.filter((register) => register !== undefined)
}

/** @throws environment error `class-absent` */
export const requireClass = async (home: Home): Promise<ClassRegister> => {
  const register = await readClass(home)
  if (register === undefined) throw environmentError('class-absent', {})
  return register
}

/** This class changes a register. Each change is on disk before the work that depends on it begins. */
export class OpenClass {
  readonly home: Home
  #register: ClassRegister
  readonly #inTurn = pLimit(1)

  constructor(home: Home, register: ClassRegister) {
    this.home = home
    this.#register = register
  }

  get register(): ClassRegister {
    return this.#register
  }

  /** A command that runs for hours without the lock calls this method, because other commands change the class. */
  reload(): Promise<void> {
    // The reload takes its turn, because an older register must not replace a change that is just being written.
    return this.#inTurn(async () => {
      this.#register = await requireClass(this.home)
    })
  }

  /** Applies changes to the register as it is on disk, because a grade writes to it beside other commands. */
  change(changes: Partial<ClassRegister> | ((now: ClassRegister) => Partial<ClassRegister>)): Promise<void> {
    return this.#inTurn(async () => {
      // An interrupted command still has to note what it has done.
      const waiting: Waiting = { signal: new AbortController().signal, onWait: () => undefined }
      await using _lock = await acquireLockWhenFree(join(this.home.folder, 'class-record.lock'), 'class', waiting)
      const now = (await readClass(this.home)) ?? this.#register
      this.#register = { ...now, ...(typeof changes === 'function' ? changes(now) : changes) }
      await writeJson(getRegisterFile(this.home), this.#register)
      await writeLogins(this.home, this.#register)
    })
  }

  changeLearner({ id }: Pick<ClassMember, 'id'>, change: (now: ClassMember) => Partial<ClassMember>): Promise<void> {
    return this.change(({ learners }) => ({
      learners: learners.map((learner) => (learner.id === id ? { ...learner, ...change(learner) } : learner))
    }))
  }
}

/** Runs a command that changes the class, while no other command does. Without `waiting`, a busy class refuses. */
export const withClassLock = async <T>(
  home: Home,
  command: string,
  use: (release: () => Promise<void>) => Promise<T>,
  waiting?: Waiting
): Promise<T> => {
  const path = join(home.folder, 'class.lock')
  await using lock = await (waiting ? acquireLockWhenFree(path, command, waiting) : acquireLock(path, command))
  return await use(lock.release)
}

/** Finds learners by id or by a unique name. No names mean all. @throws call error `class-learner-unknown` */
export const requireNamedLearners = ({ learners }: ClassRegister, typed: readonly string[]): readonly ClassMember[] => {
  if (typed.length === 0) return learners
  const found = typed.map((one) => {
    const isIt = (text: string | undefined): boolean => text !== undefined && toComparable(text) === toComparable(one)
    const byName = learners.filter(({ name, email, username }) => [name, email, username].some(isIt))
    const learner = learners.find(({ student }) => isIt(student)) ?? (byName.length === 1 ? byName[0] : undefined)
    if (learner !== undefined) return learner
    const ids = (byName.length > 0 ? byName : learners).map(({ student }) => student)
    if (byName.length > 0) throw callError('class-name-shared', { name: one.slice(0, 100), ids: ids.join(', ') })
    throw callError('class-learner-unknown', { name: one.slice(0, 100), nearest: findNearest(one, ids) })
  })
  return [...new Set(found)]
}
