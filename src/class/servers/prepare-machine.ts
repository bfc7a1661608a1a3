// This module prepares a machine for seats: pool, template, the project of the class, and the program.

import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { deskPrefix } from '../../base/desk.ts'
import { findNamedMirror } from '../../base/downloads.ts'
import { environmentError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { runProgram } from '../../base/programs/run.ts'
import { releases } from '../../base/release.ts'
import type { Course } from '../../course/course.ts'
import { loadDrills } from '../../course/drills/read.ts'
import { findExam, listStartingLabs, narrowCourseToExam } from '../../course/grading/exam.ts'
import { loadCourse } from '../../course/load/loader.ts'
import { gibibyte } from '../../engines/amounts.ts'
import { createHost } from '../../engines/host.ts'
import { findArchitecture, hashRecipe, recipeFolder } from '../../engines/image/recipe.ts'
import { poolName } from '../../engines/lxd/names.ts'
import { prepareLxd } from '../../engines/lxd/prepare.ts'
import { nameTemplate } from '../../engines/lxd/template.ts'
import type { Home } from '../../progress/store/home.ts'
import { prepareInTurn } from '../../testbed/machines/prepare-in-turn.ts'
import { prepareCourseForDesks } from '../exam/withheld.ts'
import {
  examVolume,
  nameClassFilter,
  nameClassProject,
  nameGradingNetworks,
  nameSeatParts,
  nameTemplateProject,
  programVolume
} from '../names.ts'
import { ensureBridges } from '../seats/parts.ts'
import { type ClassMember, type ClassRegister, listSeats } from '../store.ts'
import { shellTurn } from '../work.ts'
import { ensureItem, ensureOnAll, ensureProject } from './containers.ts'
import { ensureMeasuringPool, fetchDisk } from './disk.ts'
import { checkKernel } from './kernel.ts'
import { type Shipment, shipProgram } from './program.ts'
import type { ServerMachine } from './reach.ts'
import { findLowLevel, type LowLevel } from './restore-trial.ts'
import type { ServerPool } from './server-pool.ts'

const mark = { 'user.quorate': 'true' }

export interface ClassShipment extends Shipment {
  /** Learners' own desks get this form of the course. */
  readonly course: Course
  /** The desks of the held exam get this shipment, if the course of the other desks lacks the exam's labs. */
  readonly ofExam?: Pick<Shipment, 'volume' | 'labs' | 'courseFolder'> | undefined
}

const prepareExamShipment = async (course: Course, held: string | undefined): Promise<ClassShipment['ofExam']> => {
  const exam = findExam(course, held)
  if (exam === undefined || exam.taught) return undefined
  const during = narrowCourseToExam(course, exam)
  const labs = [...listStartingLabs(course, exam, (await loadDrills(during)).all), ...during.labs]
  return { volume: examVolume, labs, courseFolder: course.folder }
}

/** Prepares the course and the recipe for the servers. @throws environment error `platform-unsupported` */
export const prepareShipment = async (
  home: Home,
  { release, exam }: ClassRegister,
  source: string
): Promise<ClassShipment> => {
  const architecture = findArchitecture(process.arch)
  if (architecture === undefined || process.platform !== 'linux')
    throw environmentError('platform-unsupported', { platform: `${process.platform} ${process.arch}` })
  const target = { architecture, release }
  await mkdir(home.cache, { recursive: true, mode: 0o700 })
  const whole = await loadCourse(source)
  const courseFolder = await prepareCourseForDesks(home, whole)
  const [course, hash] = await Promise.all([loadCourse(courseFolder), hashRecipe(recipeFolder, target)])
  const ofExam = await prepareExamShipment(whole, exam)
  return { course, volume: programVolume, labs: course.labs, courseFolder, ofExam, target, hash, cache: home.cache }
}

const ensurePool = (serverPool: ServerPool, machine: ServerMachine, register: ClassRegister): Promise<void> =>
  ensureOnAll(
    machine,
    '/1.0/storage-pools',
    { name: poolName, driver: machine.hasBtrfs ? 'btrfs' : 'dir', config: mark },
    async (member) => {
      if (!machine.hasBtrfs) return {}
      const { size } = await fetchDisk(serverPool, { ...machine, member }, register)
      return { size: String(Math.floor(size) * gibibyte) }
    }
  )

/**
 * A server takes packets for its own addresses from every bridge, and routes others. Its filter therefore passes only
 * packets for the testbed's addresses, and for VRRP, which the filter sees if bridged packets are filtered, too.
 */
const withinLab = [{ action: 'allow', state: 'enabled', destination: `${deskPrefix}.0.0/16,224.0.0.18/32` }]

type MachineWork<T> = (
  serverPool: ServerPool,
  machine: ServerMachine,
  register: ClassRegister,
  shipment: ClassShipment,
  job: Job
) => Promise<T>

const ensureSharedParts: MachineWork<void> = async (serverPool, machine, register, { target, hash, cache }, job) => {
  if (machine.architecture !== target.architecture.engine)
    throw environmentError('class-architecture', {
      server: machine.name,
      has: machine.architecture,
      own: target.architecture.engine
    })
  await ensureMeasuringPool(serverPool, machine, register)
  await ensurePool(serverPool, machine, register)
  const templates = nameTemplateProject(machine.member)
  await ensureProject(serverPool.client(machine), templates, mark, job.signal)
  await ensureProject(serverPool.client(machine), nameClassProject(register.id), mark, job.signal)
  const filter = { name: nameClassFilter(register.id), ingress: withinLab, egress: withinLab }
  await ensureItem(serverPool.client(machine), '/1.0/network-acls', filter, job.signal)
  // A cluster makes no bridges while a member is away, and has to grade then, too.
  if (machine.member !== undefined && (await serverPool.machinesOf(machine.server)).every(({ isOnline }) => isOnline))
    for (let turn = 0; turn <= shellTurn; turn += 1)
      await ensureBridges(machine, register.id, nameGradingNetworks(register.id, turn))
  const kept = await Promise.all(releases.map((release) => hashRecipe(recipeFolder, { ...target, release })))
  const build = {
    runProgram,
    recipeFolder,
    imagesFolder: join(cache, 'images'),
    target,
    mirror: findNamedMirror(process.env),
    user: createHost(runProgram).user
  }
  const preparation = { client: serverPool.client(machine, templates), hash, kept, build, freeBytes: async () => 0 }
  await prepareInTurn(
    { isPrepared: async () => false, prepare: () => prepareLxd(preparation, job) },
    target.release,
    job
  )
}

const learnersOn = (machine: ServerMachine, { learners }: ClassRegister): readonly ClassMember[] =>
  learners.filter(({ seat }) => seat.server === machine.server.fingerprint && seat.member === machine.member)

/** A seat keeps its first template, even after an update has brought a newer template. */
const withTemplates = async (
  serverPool: ServerPool,
  machine: ServerMachine,
  register: ClassRegister,
  shipment: Shipment
): Promise<Shipment> => {
  const newest = `/1.0/instances/${nameTemplate(shipment.hash).instance}`
  for (const seat of learnersOn(machine, register).flatMap(listSeats))
    if (seat.isReady && (await serverPool.client(machine, nameSeatParts(seat.id).project).find(newest)) === undefined)
      return { ...shipment, hasOlderSeats: true }
  return shipment
}

const shipVolumes: MachineWork<void> = async (serverPool, machine, register, shipment, job) => {
  const client = serverPool.client(machine, nameClassProject(register.id))
  const forSeats = await withTemplates(serverPool, machine, register, shipment)
  await shipProgram(client, machine, forSeats, job)
  if (shipment.ofExam) await shipProgram(client, machine, { ...forSeats, ...shipment.ofExam }, job)
}

/** Updates the program and the course. Existing seats need no trials, and a failed trial must not stop an exam. */
export const updateMachine: MachineWork<void> = async (serverPool, machine, register, shipment, job) => {
  await ensureSharedParts(serverPool, machine, register, shipment, job)
  await shipVolumes(serverPool, machine, register, shipment, job)
}

interface PreparedMachine {
  /** The seats of the machine need this setting. */
  readonly lowLevel: LowLevel
  /** If this key is set, Corosync does not start until root has run this command on the machine. */
  readonly buffersCommand: string | undefined
}

/** Works like `updateMachine`, and also tries whether kernel and engine allow new seats. The call can be repeated. */
export const prepareMachine: MachineWork<PreparedMachine> = async (serverPool, machine, register, shipment, job) => {
  const { hash } = shipment
  await ensureSharedParts(serverPool, machine, register, shipment, job)
  const client = serverPool.client(machine, nameClassProject(register.id))
  const buffersCommand = await checkKernel(
    client,
    { machine, hash, seats: learnersOn(machine, register).length },
    job.signal
  )
  await shipVolumes(serverPool, machine, register, shipment, job)
  const project = `${nameClassProject(register.id)}-trial`
  const trial = { project, member: machine.member, templates: nameTemplateProject(machine.member), hash }
  return { lowLevel: await findLowLevel(serverPool.client(machine, 'default'), trial, job.signal), buffersCommand }
}
