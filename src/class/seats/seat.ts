import * as z from 'zod'
import { waitForAll } from '../../base/all-of.ts'
import { environmentError } from '../../base/errors.ts'
import { nodeNames } from '../../base/topology.ts'
import type { LxdClient, RemoteTarget } from '../../engines/lxd/client.ts'
import { keys, nameNetworks } from '../../engines/lxd/names.ts'
import { getFingerprint } from '../../engines/lxd/remote.ts'
import { isTemplateName, nameTemplate, removeInstance } from '../../engines/lxd/template.ts'
import type { GateSettings } from '../gate/server.ts'
import { cardSpeed, diskSpeed, learnerLimits } from '../limits.ts'
import { inside, nameClassProject, nameSeatParts, nameTemplateProject, seatKeys } from '../names.ts'
import {
  type Container,
  copyTemplate,
  dropItem,
  dropProject,
  ensureContainer,
  ensureItem,
  ensureProject,
  fetchInstances,
  fetchStatus,
  makeVolumeDevice,
  type RunOptions,
  rootDisk,
  runInInstance,
  switchInstance,
  volumesPath
} from '../servers/containers.ts'
import type { ServerMachine } from '../servers/reach.ts'
import { type LowLevel, lowLevelKey, lowLevelSchema, makeRestrictions } from '../servers/restore-trial.ts'
import { makeRemoteTarget, type ServerPool } from '../servers/server-pool.ts'
import type { ClassMember, ClassRegister, Seat } from '../store.ts'
import { historyScript, parseHistory, type ShellHistory } from './history.ts'
import {
  dropBridges,
  ensureBridges,
  makeEngineDevice,
  makeLabHostConfig,
  makeProgramDevice,
  trustGate
} from './parts.ts'
import { buildDeskScript, gateScript, untilGateListens } from './scripts.ts'

/** This class works on a learner's seat on its machine. Each method can be repeated. */
export class SeatOnMachine {
  readonly machine: ServerMachine
  readonly #seat: Seat
  readonly #register: ClassRegister
  readonly #names: ReturnType<typeof nameSeatParts>
  /** These clients reach what the whole server shares, the project of the class, and the project of the learner. */
  readonly #server: LxdClient
  readonly #class: LxdClient
  readonly #own: LxdClient
  readonly #signal: AbortSignal

  constructor(
    serverPool: ServerPool,
    machine: ServerMachine,
    register: ClassRegister,
    seat: Seat,
    signal: AbortSignal
  ) {
    this.machine = machine
    this.#seat = seat
    this.#register = register
    this.#names = nameSeatParts(seat.id)
    this.#server = serverPool.client(machine)
    this.#class = serverPool.client(machine, nameClassProject(register.id))
    this.#own = serverPool.client(machine, this.#names.project)
    this.#signal = signal
  }

  /** The target reaches the learner's controllers with the rights of the instructor. */
  get target(): RemoteTarget {
    return makeRemoteTarget(this.machine, this.#names.project)
  }

  /** Runs a script in the desk. */
  run(script: string, options: Partial<RunOptions> = {}): Promise<string> {
    return runInInstance(this.#class, this.#names.desk, script, { signal: this.#signal, ...options })
  }

  /** Starts a command in the desk. */
  startSession(command: readonly string[]): ReturnType<LxdClient['startSession']> {
    return this.#class.startSession(this.#names.desk, command, { environment: { HOME: '/root' } })
  }

  async deskState(): Promise<'running' | 'stopped' | 'absent'> {
    const status = await fetchStatus(this.#class, this.#names.desk)
    return status === undefined ? 'absent' : status === 'Running' ? 'running' : 'stopped'
  }

  /** Lists the controllers that exist, of whichever testbed. */
  async controllers(): Promise<readonly { readonly name: string; readonly lab: string; readonly isOn: boolean }[]> {
    return (await fetchInstances(this.#own))
      .filter(({ name }) => !isTemplateName(name))
      .map(({ name, config, status }) => ({ name, lab: config[keys.lab] ?? '', isOn: status !== 'Stopped' }))
  }

  /** Reads the last commands on the desk, and on each controller that is on. */
  async histories(): Promise<readonly (ShellHistory & { readonly machine: string })[]> {
    const options = { signal: this.#signal, seconds: 20 }
    const running = (await this.controllers())
      .filter(({ isOn }) => isOn)
      .map(({ name }) => name)
      .sort()
    return Promise.all([
      this.run(historyScript, options).then((text) => ({ machine: 'desk', ...parseHistory(text) })),
      ...running.map(async (name) => ({
        machine: name.replace(/.*-/, ''),
        ...parseHistory(await runInInstance(this.#own, name, historyScript, options))
      }))
    ])
  }

  /**
   * Creates what is missing, and leaves desk and gate running.
   * @param hash identifies the recipe of the machine's template
   * @param volume has the program and the course for the desk
   * @returns the fingerprint of the desk's ssh key, and that key
   */
  async build(
    learner: ClassMember,
    hash: string,
    lowLevel: LowLevel,
    volume?: string
  ): Promise<{ readonly hostKey: string; readonly hostSecret: string | undefined }> {
    const signal = this.#signal
    const template = await this.#buildProject(learner, hash, lowLevel)
    await this.#trustGate()
    await ensureItem(this.#class, volumesPath, { name: this.#names.volume }, signal)
    for (const container of [await this.#gate(), this.#desk(volume)]) {
      await ensureContainer(this.#class, { machine: this.machine, hash }, container, signal)
      await switchInstance(this.#class, container.name, 'Running')
    }
    const { certificate, key, member, networks } = this.#seat
    const remote = { address: inside.engine, pinned: this.machine.server.pinned, certificate, key }
    const settings: GateSettings = { remote, project: this.#names.project, member, template, networks }
    await runInInstance(this.#class, this.#names.gate, gateScript, { signal, stdin: JSON.stringify(settings) })
    const stdin = `${learner.password}\n${learner.sshKey ?? ''}\n${learner.hostSecret ?? ''}\n`
    const printed = await this.run(`${buildDeskScript(this.#seat.exam !== undefined)}\n${untilGateListens}`, { stdin })
    return {
      hostKey: /SHA256:[\w+/]{43}/.exec(printed)?.[0] ?? '',
      hostSecret: /^[A-Za-z0-9+/=]{300,2000}$/m.exec(printed)?.[0]
    }
  }

  /** @returns the hash of the project's template. A project keeps its first template. */
  async #buildProject({ student }: ClassMember, hash: string, lowLevel: LowLevel): Promise<string> {
    const signal = this.#signal
    const { member, networks, exam } = this.#seat
    const bridges = Object.values(nameNetworks({ id: networks }))
    await ensureBridges(this.machine, this.#register.id, networks)
    await ensureProject(
      this.#server,
      this.#names.project,
      {
        ...makeRestrictions(lowLevel, member),
        'restricted.networks.access': bridges.join(),
        'limits.instances': String(nodeNames.length + 1),
        ...(member !== undefined && { [seatKeys.member]: member }),
        [seatKeys.student]: student,
        // The seat of an exam runs in place of the learner's own seat, so the server reserves nothing more.
        ...(exam === undefined && {
          [seatKeys.memory]: String(this.#register.memory),
          [seatKeys.disk]: String(this.#register.disk)
        })
      },
      signal
    )
    const known = (await fetchInstances(this.#own)).find(({ name }) => isTemplateName(name))
    if (known !== undefined) return known.name.slice(nameTemplate('').instance.length)
    await copyTemplate(this.#own, nameTemplateProject(member), hash, signal)
    return hash
  }

  /** Reads the setting that the trial of this server has found necessary for the seat. */
  async readLowLevel(): Promise<LowLevel> {
    const schema = z.object({ config: z.object({ [lowLevelKey]: lowLevelSchema }) })
    return schema.parse(await this.#server.get(`/1.0/projects/${this.#names.project}`)).config[lowLevelKey]
  }

  get #certificatePath(): string {
    return `/1.0/certificates/${getFingerprint(this.#seat.certificate)}`
  }

  async #trustGate(): Promise<void> {
    if ((await this.#server.find(this.#certificatePath)) !== undefined) return
    await trustGate(this.#server, this.#names.gate, this.#seat.certificate, this.#names.project)
  }

  async #gate(): Promise<Container> {
    return {
      name: this.#names.gate,
      config: {
        ...makeLabHostConfig('gate'),
        'limits.memory': '512MiB',
        'limits.processes': '200',
        'limits.cpu.allowance': '50ms/100ms'
      },
      devices: {
        program: makeProgramDevice(),
        socket: makeVolumeDevice(this.#names.volume, inside.gateFolder, 'write'),
        engine: await makeEngineDevice(this.machine)
      }
    }
  }

  #desk(volume: string | undefined): Container {
    const { host, port, networks } = this.#seat
    // A server that is only reached from itself does not open its desks to others.
    const everywhere = host.includes(':') ? '[::]' : '0.0.0.0'
    const listen = `tcp:${/^127\.[\d.]+$/.test(host) ? host : everywhere}:${port}`
    return {
      name: this.#names.desk,
      config: {
        ...makeLabHostConfig('desk'),
        'limits.memory': '1GiB',
        'limits.processes': '1000',
        ...learnerLimits
      },
      devices: {
        program: makeProgramDevice(volume),
        socket: makeVolumeDevice(this.#names.volume, inside.gateFolder, 'read'),
        root: { ...rootDisk, ...diskSpeed },
        eth0: { type: 'nic', name: 'eth0', network: nameNetworks({ id: networks }).management, ...cardSpeed },
        ssh: { type: 'proxy', bind: 'host', listen, connect: 'tcp:127.0.0.1:22' }
      }
    }
  }

  /** Starts gate and desk. @throws environment error `class-desk-gone` */
  async start(): Promise<void> {
    if ((await this.deskState()) === 'absent') throw environmentError('class-desk-gone', {})
    for (const name of [this.#names.gate, this.#names.desk]) await switchInstance(this.#class, name, 'Running')
    await this.run(untilGateListens)
  }

  async setPassword(password: string): Promise<void> {
    await this.run('chpasswd; sync', { stdin: `root:${password}\n` })
  }

  async #snapshotLists(): Promise<readonly string[]> {
    return (await this.controllers()).map(({ name }) => `/1.0/instances/${name}/snapshots`)
  }

  /** Tells whether all three controllers have this snapshot. */
  async hasSnapshots(key: string): Promise<boolean> {
    const found = await Promise.all((await this.#snapshotLists()).map((list) => this.#own.find(`${list}/${key}`)))
    return found.length === nodeNames.length && !found.includes(undefined)
  }

  async removeSnapshots(key: string): Promise<void> {
    await waitForAll((await this.#snapshotLists()).map((list) => dropItem(this.#own, `${list}/${key}`, this.#signal)))
  }

  async stopDesk(): Promise<void> {
    for (const name of [this.#names.desk, this.#names.gate]) await switchInstance(this.#class, name, 'Stopped')
  }

  /** Cuts the power of everything, whatever the desk does. */
  async stop(): Promise<void> {
    await this.stopDesk()
    await Promise.all((await this.controllers()).map(({ name }) => switchInstance(this.#own, name, 'Stopped')))
  }

  removeDesk(): Promise<void> {
    return removeInstance(this.#class, this.#names.desk, this.#signal)
  }

  async removeControllers(): Promise<void> {
    await Promise.all((await this.controllers()).map(({ name }) => removeInstance(this.#own, name, this.#signal)))
  }

  /** @param keepsBridges is true if another seat of the same learner uses the bridges */
  async remove(keepsBridges = false): Promise<void> {
    const signal = this.#signal
    const { desk, gate, volume } = this.#names
    if ((await this.#server.find(`/1.0/projects/${nameClassProject(this.#register.id)}`)) !== undefined) {
      for (const name of [desk, gate]) await removeInstance(this.#class, name, signal)
      await dropItem(this.#class, `${volumesPath}/${volume}`, signal)
    }
    await dropItem(this.#server, this.#certificatePath, signal)
    await dropProject(this.#server, this.#own, signal)
    if (!keepsBridges) await dropBridges(this.#server, this.#seat.networks, signal)
  }
}
