// A grading place holds the copy of one testbed on a server. The place has a project, two bridges, and a lab host.

import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import * as z from 'zod'
import { waitForAll } from '../../base/all-of.ts'
import { environmentError, QuorateError } from '../../base/errors.ts'
import { type NodeName, nodeNames } from '../../base/topology.ts'
import { listFolderNames } from '../../course/load/files.ts'
import type { Controllers } from '../../engines/engine.ts'
import { ClassEngine } from '../../engines/lxd/class-engine.ts'
import type { LxdClient } from '../../engines/lxd/client.ts'
import { retryWhileRefused } from '../../engines/lxd/errors.ts'
import { translateErrors } from '../../engines/lxd/failure.ts'
import { nameInstance, nameNetworks } from '../../engines/lxd/names.ts'
import { buildRecipe, isTemplateName, nameTemplate, removeInstance } from '../../engines/lxd/template.ts'
import { getBackupPaths } from '../../progress/store/backups.ts'
import { readJson, writeJson } from '../../progress/store/files.ts'
import { type Home, locateHome } from '../../progress/store/home.ts'
import { findHolder } from '../../progress/store/lock.ts'
import { getTestbedIdentity, type TestbedManifest } from '../../progress/store/manifest.ts'
import type { Pending } from '../../progress/store/pending.ts'
import type { Testbed } from '../../progress/store/testbed.ts'
import { getServicePaths } from '../../testbed/host-services/paths.ts'
import { readSlowness } from '../../testbed/inspect/speed.ts'
import { bootAsItRan } from '../../testbed/snapshots/boot.ts'
import { createCredentials } from '../enrol.ts'
import type { GateSettings } from '../gate/server.ts'
import { cardSpeed, maxSlowness } from '../limits.ts'
import { getGradingLock } from '../locks.ts'
import {
  deriveId,
  deskHome,
  inside,
  nameClassProject,
  nameGradingNetworks,
  nameSeatParts,
  nameTemplateProject
} from '../names.ts'
import { putFiles } from '../seats/home-copy.ts'
import { ensureBridges, makeEngineDevice, makeLabHostConfig, makeProgramDevice, trustGate } from '../seats/parts.ts'
import { gateScript, untilGateListens } from '../seats/scripts.ts'
import {
  copyArchive,
  dropItem,
  dropProject,
  ensureContainer,
  ensureProject,
  fetchInstances,
  type RunOptions,
  runInInstance,
  switchInstance,
  type Template
} from '../servers/containers.ts'
import { judgeKernel, limitsScript } from '../servers/kernel.ts'
import type { ServerMachine } from '../servers/reach.ts'
import { type LowLevel, makeRestrictions } from '../servers/restore-trial.ts'
import { makeRemoteTarget } from '../servers/server-pool.ts'
import { getShellLock } from '../store.ts'
import { Turns } from '../turns.ts'
import { atSeat, type ClassWork, getMachineKey, shellTurn } from '../work.ts'
import { copyController, type Original, type Running } from './controllers.ts'
import { putHostFiles } from './host-files.ts'
import { areRunningScript, createCopyHost, startServicesScript } from './lab-host.ts'

/** The note is written before anything is made on the server, so that the next command can clean up. */
const noteSchema = z.object({
  server: z.string(),
  member: z.string().optional(),
  turn: z.int(),
  /** The desk of this seat was started only to read its files. */
  startedSeat: z.string().optional()
})

const placesFolder = ({ open }: ClassWork): string => join(open.home.folder, 'class', `copies-${open.register.id}`)

const certificatesSchema = z.array(z.object({ name: z.string(), fingerprint: z.string() }))

/** The members of a cluster share the bridges, so they take turns to avoid making a bridge twice. */
const bridgeTurns = new Turns()

const serveScript = `${untilGateListens}
${startServicesScript}
until ${areRunningScript}; do sleep 0.2; done`

/** As in a restore, the virtual BMC fences no controller until all have booted. `key` names the copies' snapshots. */
const booting = { action: 'restore', name: 'copy', key: 'copy' } as const satisfies Pending

/** This callback gets the booted copies, and a function that restores their first state. */
export type UseCopy<T> = (testbed: Testbed, restore: () => Promise<void>) => Promise<T>

export class GradingPlace {
  /** This home has the learner's files for as long as the place exists. */
  readonly home: Home
  readonly #work: ClassWork
  readonly #machine: ServerMachine
  readonly #turn: number
  readonly #names: { readonly project: string; readonly host: string; readonly networks: string }
  readonly #server: LxdClient
  readonly #class: LxdClient
  readonly #own: LxdClient

  /** @param turn distinguishes the places on one machine */
  constructor(work: ClassWork, machine: ServerMachine, turn: number) {
    const { open, serverPool } = work
    const id = deriveId(open.register.id, machine.server.fingerprint, machine.member, turn)
    this.home = { ...locateHome({ QUORATE_HOME: join(placesFolder(work), id) }), cache: open.home.cache }
    this.#work = work
    this.#machine = machine
    this.#turn = turn
    this.#names = {
      project: `quorate-copy-${id}`,
      host: `grader-${id}`,
      networks: nameGradingNetworks(open.register.id, turn)
    }
    this.#server = serverPool.client(machine)
    this.#class = serverPool.client(machine, nameClassProject(open.register.id))
    this.#own = serverPool.client(machine, this.#names.project)
  }

  get #noteFile(): string {
    return join(this.home.folder, 'place.json')
  }

  /** Writes the note from which `remove` cleans up. Callers must call this method before any other. */
  async note(startedSeat?: string): Promise<void> {
    const { server, member } = this.#machine
    await writeJson(this.#noteFile, { server: server.fingerprint, member, turn: this.#turn, startedSeat })
  }

  #run = (script: string, options: Partial<RunOptions> = {}): Promise<string> =>
    runInInstance(this.#class, this.#names.host, script, { signal: this.#work.job.signal, ...options })

  /** Finds the template that a seat was made from, or else a template on the same machine. */
  async #findTemplate(seat: string): Promise<Required<Template>> {
    const machine = this.#machine
    for (const project of [nameSeatParts(seat).project, nameTemplateProject(machine.member)]) {
      if ((await this.#server.find(`/1.0/projects/${project}`)) === undefined) continue
      const found = (await fetchInstances(this.#work.serverPool.client(machine, project))).find(({ name }) =>
        isTemplateName(name)
      )
      if (found !== undefined) return { machine, project, hash: found.name.slice(nameTemplate('').instance.length) }
    }
    throw environmentError('class-seat-unfinished', {})
  }

  /** Makes the project and the lab host. @returns a function that copies the controllers, which takes seconds */
  async build(seat: string): Promise<(original: Original, manifest: TestbedManifest) => Promise<void>> {
    const { open, job } = this.#work
    const { project, host, networks } = this.#names
    const template = await this.#findTemplate(seat)
    await bridgeTurns.take(networks, 1, () => ensureBridges(this.#machine, open.register.id, networks))
    await ensureProject(this.#server, project, {}, job.signal)
    await copyArchive(this.#own, template.project, template.hash, job.signal)
    const { management, cluster } = nameNetworks({ id: networks })
    const card = (name: string, network: string) => ({ type: 'nic', name, network, ...cardSpeed })
    const config = { ...makeLabHostConfig('grader'), 'limits.memory': '1GiB', 'limits.processes': '200' }
    const hostDevices = {
      program: makeProgramDevice(),
      engine: await makeEngineDevice(this.#machine),
      eth0: card('eth0', management)
    }
    await ensureContainer(this.#class, template, { name: host, config, devices: hostDevices }, job.signal)
    await switchInstance(this.#class, host, 'Running')
    const { archive } = buildRecipe(template.hash).devices
    const devices = { archive, eth0: card('eth0', management), eth1: card('eth1', cluster) }
    return async (original, manifest) => {
      const copy = async (node: NodeName): Promise<void> => {
        const name = nameInstance(getTestbedIdentity(manifest), node)
        await copyController(this.#own, original, node, { name, devices }, job.signal)
        // The engine would write the image's templates over the learner's files, such as /etc/hosts, and do so as root.
        await this.#own.change('PATCH', `/1.0/instances/${name}`, { config: { 'volatile.apply_template': '' } })
      }
      await waitForAll(nodeNames.map(copy))
      // The project is restricted only now, because engines differ in what a copy may bring into a restricted project.
      const limits = {
        ...makeRestrictions('block', this.#machine.member),
        'restricted.networks.access': `${management},${cluster}`
      }
      await ensureProject(this.#server, project, limits, job.signal)
    }
  }

  /** A copy needs as many kernel resources as a seat. @throws environment error `class-kernel-limits` */
  async checkKernel(): Promise<void> {
    const key = getMachineKey({ server: this.#machine.server.fingerprint, member: this.#machine.member })
    const seats = this.#work.open.register.learners.filter(({ seat }) => getMachineKey(seat) === key)
    const copies = this.#turn > shellTurn ? this.#turn : this.#turn + 1
    judgeKernel(this.#machine.name, await this.#run(limitsScript), seats.length + copies)
  }

  /** Starts time source, virtual BMC, pager and backup store, with the learner's values and files. */
  async #serve(manifest: TestbedManifest, seed: string): Promise<void> {
    const { project, host, networks } = this.#names
    const credentials = await createCredentials()
    await trustGate(this.#server, host, credentials.certificate, project)
    const remote = { address: inside.engine, pinned: this.#machine.server.pinned, ...credentials }
    // The project has no template, so this gate can make no controller.
    const settings: GateSettings = { remote, project, member: this.#machine.member, template: '0', networks }
    await this.#run(gateScript, { stdin: JSON.stringify(settings) })
    const run = this.#run
    await putHostFiles({ run }, this.home)
    const files = [
      [deskHome.learner, { version: 1, seed }],
      [deskHome.manifest, manifest],
      [deskHome.pending, booting],
      [getServicePaths(deskHome).wanted, { lab: manifest.id }]
    ] as const
    await putFiles(
      { run },
      files.map(([path, content]) => [path, Buffer.from(JSON.stringify(content))])
    )
    await run(serveScript)
  }

  /** Brings the copies and the files of their lab host back to the state before the boot. */
  async #restore(controllers: Controllers): Promise<void> {
    const run = this.#run
    const restrict = (lowLevel: LowLevel): Promise<void> =>
      ensureProject(
        this.#server,
        this.#names.project,
        makeRestrictions(lowLevel, this.#machine.member),
        this.#work.job.signal
      )
    await putFiles({ run }, [[deskHome.pending, Buffer.from(JSON.stringify(booting))]])
    // Some engines restore no snapshot while low-level options are blocked.
    await restrict('allow')
    await waitForAll(nodeNames.map((node) => controllers.snapshots.restore(node, booting.key)))
    await restrict('block')
    await run(`rm -rf ${deskHome.pager} ${getBackupPaths(deskHome).folder}`)
    await putHostFiles({ run }, this.home)
  }

  /**
   * Boots the copies with the services that ran on the originals, and calls `use` with the copies.
   * @param stopsOthers also stops the services that did not run on the originals
   */
  async boot<T>(
    {
      manifest,
      seed,
      running,
      stopsOthers
    }: { manifest: TestbedManifest; seed: string; running: Running; stopsOthers: boolean },
    use: UseCopy<T>
  ): Promise<T> {
    await this.#serve(manifest, seed)
    using controllers = await new ClassEngine(makeRemoteTarget(this.#machine, this.#names.project)).controllers(
      getTestbedIdentity(manifest)
    )
    const testbed = {
      home: this.home,
      manifest,
      controllers,
      slowness: maxSlowness / 2,
      host: createCopyHost((script) => translateErrors(() => this.#run(script)))
    }
    const onBooted = async (): Promise<void> => void (await this.#run(`rm -f ${deskHome.pending}`))
    const stalls = new Set<string>()
    // The virtual BMC has to work, too, if a service holds up the boot for ever.
    const start = (): Promise<void> =>
      bootAsItRan(
        testbed,
        running,
        { signal: this.#work.job.signal, report: () => undefined },
        { stopsOthers, onBooted, stalls }
      ).then(onBooted)
    await waitForAll(nodeNames.map((node) => controllers.snapshots.save(node, booting.key)))
    await start()
    const restore = (): Promise<void> => translateErrors(() => this.#restore(controllers).then(start))
    return await use({ ...testbed, slowness: Math.min(await readSlowness(testbed), maxSlowness) }, restore)
  }

  /** Removes the place, except for the bridges, which the next place uses again. An interruption does not stop this. */
  async remove(): Promise<void> {
    const note = await readJson(this.#noteFile, noteSchema)
    const signal = new AbortController().signal
    const work = { ...this.#work, job: { ...this.#work.job, signal } }
    const seat = work.open.register.learners.find((one) => one.seat.id === note?.startedSeat)?.seat
    const removeAll = async (): Promise<void> => {
      if (seat !== undefined) await atSeat(work, seat, (there) => there.stopDesk())
      await removeInstance(this.#class, this.#names.host, signal)
      for (const { name, fingerprint } of certificatesSchema.parse(
        await this.#server.get('/1.0/certificates?recursion=1')
      ))
        if (name === `quorate-${this.#names.host}`)
          await dropItem(this.#server, `/1.0/certificates/${fingerprint}`, signal)
      await dropProject(this.#server, this.#own, signal)
    }
    // The engine may still carry out the last call of a command that was killed.
    if (note !== undefined) await retryWhileRefused(/./, { limit: 30_000, interval: 1000 }, removeAll)
    await rm(this.home.folder, { recursive: true, force: true })
  }
}

/** Removes the copies that an earlier command left, if their servers answer. The caller holds the class's lock. */
export const removeLeftCopies = async (work: ClassWork): Promise<void> => {
  for (const name of listFolderNames(placesFolder(work))) {
    try {
      const note = await readJson(join(placesFolder(work), name, 'place.json'), noteSchema)
      const lockOf = note?.turn === shellTurn ? getShellLock : getGradingLock
      if (await findHolder(lockOf(work.open.home))) continue
      if (note) await work.serverPool.at(note, (machine) => new GradingPlace(work, machine, note.turn).remove())
    } catch (error) {
      if (!(error instanceof QuorateError)) throw error
    }
  }
}
