// Seats are entered in the register before anything is built, so that an interrupted build knows what is left to do.

import { randomBytes, randomInt } from 'node:crypto'
import { environmentError, QuorateError } from '../base/errors.ts'
import { toComparable } from '../grading/gradebook/names.ts'
import type { Enrolled } from '../grading/gradebook/roster.ts'
import { makeCertificate } from '../testbed/host-services/servers/certificate.ts'
import { fetchCapacity } from './servers/capacity.ts'
import { ensureMeasuringPool } from './servers/disk.ts'
import { type Capacity, countSeatsLeft, findFittingMemory, placeLearners } from './servers/placement.ts'
import { runOnServer, type ServerMachine } from './servers/reach.ts'
import type { ClassMember, Seat } from './store.ts'
import type { ClassWork } from './work.ts'

export const createId = (): string => randomBytes(4).toString('hex')

/** Creates a key and a certificate by which an engine knows a client. */
export const createCredentials = () => makeCertificate('127.0.0.1', 'client')

/** Passwords have no letters and digits that look alike. Four groups of four characters have 79 bits. */
const letters = 'abcdefghjkmnpqrstuvwxyz23456789'

export const createPassword = (): string =>
  Array.from({ length: 4 }, () => Array.from({ length: 4 }, () => letters[randomInt(letters.length)]).join('')).join(
    '-'
  )

/**
 * Chooses a machine for each of `count` learners, among the machines that answer.
 * @throws environment error `class-full`, or the error of a silent server if no machine answers
 */
export const chooseMachines = async (
  { open: { register }, serverPool }: ClassWork,
  count: number
): Promise<readonly ServerMachine[]> => {
  if (count === 0) return []
  const capacities = new Map<ServerMachine, Capacity>()
  const failures: unknown[] = []
  const note = (error: unknown): [] => {
    if (!(error instanceof QuorateError)) throw error
    failures.push(error)
    return []
  }
  const machines = await Promise.all(register.servers.map((server) => serverPool.machinesOf(server).catch(note)))
  for (const machine of machines.flat().filter(({ isOnline }) => isOnline))
    await runOnServer(machine.name, () => ensureMeasuringPool(serverPool, machine, register))
      .then(() => fetchCapacity(serverPool, machine, register))
      .then((capacity) => capacities.set(machine, capacity), note)
  const chosen = placeLearners(capacities, count, register)
  if (chosen !== undefined) return chosen
  if (capacities.size === 0 && failures.length > 0) throw failures[0]
  const described = [...capacities].map(([{ name }, capacity]) => ({
    name,
    left: countSeatsLeft(capacity, register),
    lacks:
      countSeatsLeft({ ...capacity, disk: undefined }, register) > countSeatsLeft(capacity, register)
        ? ('disk' as const)
        : ('memory' as const)
  }))
  // The memory of a class is fixed once it has learners.
  const fits = register.learners.length === 0 ? findFittingMemory([...capacities.values()], count, register) : undefined
  throw environmentError('class-full', {
    count,
    fits,
    memory: register.memory,
    disk: register.disk,
    machines: described
  })
}

export const createSeat = async (
  { server, member, host }: ServerMachine,
  port: number,
  networks?: string
): Promise<Seat> => {
  const id = createId()
  const place = { server: server.fingerprint, member, host, port }
  return { id, networks: networks ?? id, ...place, ...(await createCredentials()), isReady: false }
}

/**
 * Adds the new students to the class: all of them, or none if they do not fit. Known students get their new addresses
 * and keys.
 */
export const enrolStudents = async (work: ClassWork, students: readonly Enrolled[]): Promise<void> => {
  const { learners, abandoned, firstPort } = work.open.register
  const known = new Set(learners.map(({ student }) => toComparable(student)))
  const newcomers = students.filter(({ student }) => !known.has(toComparable(student)))
  const machines = await chooseMachines(work, newcomers.length)
  const ports = new Set([...learners.map(({ seat }) => seat), ...abandoned].map(({ port }) => port))
  const added: ClassMember[] = []
  let port = firstPort
  for (const [index, machine] of machines.entries()) {
    const { student = '', seed = randomBytes(16).toString('hex'), ...names } = newcomers[index] ?? {}
    while (ports.has(port)) port += 1
    ports.add(port)
    added.push({
      id: createId(),
      student,
      ...names,
      seed,
      password: createPassword(),
      seat: await createSeat(machine, port)
    })
  }
  const update = (learner: ClassMember): ClassMember => {
    const {
      student: _,
      seed: __,
      ...given
    } = students.find(({ student }) => toComparable(student) === toComparable(learner.student)) ?? {}
    return { ...learner, ...given }
  }
  await work.open.change((now) => ({ learners: [...now.learners.map(update), ...added] }))
}
