import { setTimeout as pause } from 'node:timers/promises'
import * as z from 'zod'
import { environmentError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { type NodeName, nodeNames } from '../../base/topology.ts'
import { openChannelOver } from '../channel.ts'
import type {
  Belonging,
  Channel,
  ControllerStatus,
  Controllers,
  ExecOptions,
  ExecResult,
  MachineState,
  Shell,
  TestbedIdentity
} from '../engine.ts'
import { execOver } from '../exec.ts'
import { getHostSlowness } from '../host-slowness.ts'
import type { LxdClient } from './client.ts'
import { readInherited } from './copy.ts'
import { createController, createNetworks } from './create.ts'
import { EngineRefusal } from './errors.ts'
import { retryWhileFull, translateErrors, waitForFreedSpace } from './failure.ts'
import { halfFrozen, type Instance, instanceSchema, listAddresses, parseInstanceState } from './instance.ts'
import { keys, nameInstance, parseGeneration, poolName } from './names.ts'
import { type ControllerRecipe, removeInstance } from './template.ts'

const networkSchema = z.object({ name: z.string(), managed: z.boolean(), config: z.record(z.string(), z.string()) })

const resourcesSchema = z.object({ space: z.object({ used: z.number(), total: z.number() }) })

/** POSIX gives SIGTERM this number. */
const terminate = 15

/** The services of a controller have these seconds to stop before the power is cut. The gate of a class allows 300. */
const gracefulSeconds = (): number => Math.min(300, Math.round(30 * getHostSlowness()))

/** A change of state is tried again for this time, in milliseconds. */
const stateLimit = 20_000

export class LxdControllers implements Controllers {
  readonly identity: TestbedIdentity
  readonly #client: LxdClient
  readonly #recipe: () => Promise<ControllerRecipe>

  /** @param recipe called only when a controller has to be made */
  constructor(client: LxdClient, identity: TestbedIdentity, recipe: () => Promise<ControllerRecipe>) {
    this.identity = identity
    this.#client = client
    this.#recipe = recipe
  }

  withIdentity(identity: TestbedIdentity): Controllers {
    return new LxdControllers(this.#client, identity, this.#recipe)
  }

  [Symbol.dispose](): void {
    this.#client[Symbol.dispose]()
  }

  #path(node: NodeName): string {
    return `/1.0/instances/${nameInstance(this.identity, node)}`
  }

  /** Lists the instances of this testbed, of all generations. */
  async #instances(): Promise<Instance[]> {
    const all = z.array(instanceSchema).parse(await this.#client.get('/1.0/instances?recursion=1'))
    return all.filter((instance) => instance.config[keys.lab] === this.identity.id)
  }

  async #networks(): Promise<string[]> {
    const all = z.array(networkSchema).parse(await this.#client.get('/1.0/networks?recursion=1'))
    return all
      .filter((network) => network.managed && network.config[keys.lab] === this.identity.id)
      .map(({ name }) => name)
  }

  async #status(node: NodeName): Promise<string | undefined> {
    const found = await this.#client.find(this.#path(node))
    return found === undefined ? undefined : instanceSchema.parse(found).status
  }

  async #state(node: NodeName): Promise<MachineState> {
    const status = await this.#status(node)
    return status === undefined ? 'absent' : parseInstanceState(status)
  }

  stateOf(node: NodeName): Promise<MachineState> {
    return translateErrors(() => this.#state(node))
  }

  async #addresses(node: NodeName): Promise<readonly string[]> {
    const found = await this.#client.find(`${this.#path(node)}?recursion=1`)
    return found === undefined ? [] : listAddresses(instanceSchema.parse(found))
  }

  async inspect(): Promise<readonly ControllerStatus[]> {
    // A list would have the addresses of all testbeds on this machine, and the engine is slow to find each address.
    return translateErrors(() =>
      Promise.all(
        nodeNames.map(async (name): Promise<ControllerStatus> => {
          const found = await this.#client.find(this.#path(name))
          const instance = found === undefined ? undefined : instanceSchema.parse(found)
          if (instance?.config[keys.lab] !== this.identity.id) return { name, state: 'absent', addresses: [] }
          const state = parseInstanceState(instance.status)
          // The engine would hang, too, if it were asked for the addresses of a container whose monitor hangs.
          const isOn = state === 'running' || state === 'frozen'
          return { name, state, addresses: isOn ? await this.#addresses(name) : [] }
        })
      )
    )
  }

  async create(job: Job): Promise<void> {
    await translateErrors(async () => {
      job.report({ step: 'create-networks' })
      await createNetworks(this.#client, this.identity, await this.#networks(), job.signal)
      job.report({ step: 'create-controllers', done: 0 })
      const recipe = await this.#recipe()
      let made = 0
      await Promise.all(
        nodeNames.map(async (node) => {
          await createController(this.#client, this.identity, node, recipe, job.signal)
          made += 1
          job.report({ step: 'create-controllers', done: made / nodeNames.length })
        })
      )
    })
  }

  /**
   * Creates this generation of a controller as a copy of the newest earlier generation, with its snapshots.
   * After a crash, the engine may never restore an instance again: LXD 5.0.2 leaves a subvolume `NAME.lxdtmp`, which
   * only
   * root could delete. The copy replaces that instance, and is the same inside, because no template is applied again.
   */
  async #copyEarlierGeneration(node: NodeName): Promise<void> {
    const earlier = (await this.#instances())
      .filter((instance) => instance.config[keys.node] === node)
      .sort((a, b) => parseGeneration(b.name) - parseGeneration(a.name))[0]
    if (earlier === undefined) return
    const name = nameInstance(this.identity, node)
    const inherited = await readInherited(this.#client, earlier.name)
    const source = { type: 'copy', source: earlier.name }
    await this.#client.change('POST', '/1.0/instances', { name, profiles: [], ...inherited, source })
    await this.#client.change('PATCH', this.#path(node), { config: { 'volatile.apply_template': '' } })
  }

  /**
   * Brings an instance into a state, unless it has that state already. The call is repeated for a while,
   * because the engine refuses as long as an earlier operation is still ending.
   * @throws environment error `controller-state-unknown` if the engine cannot tell the state
   */
  async #changeState(node: NodeName, action: string, wanted: MachineState, options: object): Promise<void> {
    const until = Date.now() + stateLimit * getHostSlowness()
    for (;;) {
      if ((await this.#state(node)) === wanted) return
      try {
        await this.#client.change('PUT', `${this.#path(node)}/state`, { action, timeout: -1, ...options })
        return
      } catch (error) {
        if (!(error instanceof EngineRefusal)) throw error
        // A busy engine also answers 404 for an operation whose result it has forgotten.
        const state = await this.#state(node)
        if (state === wanted) return
        if (state === 'absent') throw error
        if (Date.now() > until)
          throw state === 'unknown' ? environmentError('controller-state-unknown', { node }) : error
        await pause(250)
      }
    }
  }

  async start(nodes: readonly NodeName[]): Promise<void> {
    await translateErrors(() => Promise.all(nodes.map((node) => this.#changeState(node, 'start', 'running', {}))))
  }

  async stop(nodes: readonly NodeName[], how: 'gracefully' | 'at-once'): Promise<void> {
    await translateErrors(() =>
      Promise.all(
        nodes.map(async (node) => {
          if (how === 'gracefully' && (await this.#state(node)) === 'running') {
            const shutDown = { action: 'stop', timeout: gracefulSeconds(), force: false }
            try {
              await this.#client.change('PUT', `${this.#path(node)}/state`, shutDown)
            } catch (error) {
              // The controller did not shut down in time, so its power is cut below.
              if (!(error instanceof EngineRefusal)) throw error
            }
          }
          await this.#changeState(node, 'stop', 'stopped', { force: true })
        })
      )
    )
  }

  async freeze(nodes: readonly NodeName[], onFrozen?: () => void): Promise<void> {
    const ended = new AbortController()
    // With cgroups of version 1, the engine answers a whole second after the processes have stopped.
    const watch = async (): Promise<void> => {
      await pause(100, undefined, { signal: ended.signal })
      const statuses = await Promise.all(nodes.map((node) => this.#status(node)))
      return statuses.every((status) => status === 'Frozen') ? onFrozen?.() : watch()
    }
    if (onFrozen) watch().catch(() => undefined)
    await translateErrors(() =>
      Promise.all(nodes.map((node) => this.#changeState(node, 'freeze', 'frozen', {})))
    ).finally(() => ended.abort())
  }

  /** A freeze that a killed command has begun may end by itself meanwhile. The engine then refuses a second freeze. */
  async #finishFreezing(node: NodeName): Promise<void> {
    try {
      await this.#client.change('PUT', `${this.#path(node)}/state`, { action: 'freeze', timeout: -1 })
    } catch (error) {
      if (!(error instanceof EngineRefusal) || (await this.#status(node)) === halfFrozen) throw error
    }
  }

  async thaw(nodes: readonly NodeName[]): Promise<void> {
    await translateErrors(() =>
      Promise.all(
        nodes.map(async (node) => {
          const status = await this.#status(node)
          if (status === undefined || parseInstanceState(status) !== 'frozen') return
          // The engine refuses to thaw an instance before its freezing is complete.
          if (status === halfFrozen) await this.#finishFreezing(node)
          await this.#changeState(node, 'unfreeze', 'running', {})
        })
      )
    )
  }

  async belongings(): Promise<readonly Belonging[]> {
    return translateErrors(async () => {
      const [instances, networks] = await Promise.all([this.#instances(), this.#networks()])
      return [
        ...instances.map(({ name }): Belonging => ({ kind: 'controller', name })),
        ...networks.map((name): Belonging => ({ kind: 'network', name }))
      ]
    })
  }

  async remove(job: Job): Promise<void> {
    await translateErrors(async () => {
      const instances = await this.#instances()
      job.report({ step: 'remove', done: 0 })
      let removed = 0
      await Promise.all(
        instances.map(async ({ name }) => {
          await removeInstance(this.#client, name, job.signal)
          removed += 1
          job.report({ step: 'remove', done: removed / instances.length })
        })
      )
      for (const name of await this.#networks())
        await this.#client.change('DELETE', `/1.0/networks/${name}`, undefined, job.signal)
    })
  }

  async exec(node: NodeName, command: readonly string[], options: ExecOptions = {}): Promise<ExecResult> {
    return translateErrors(async () => {
      const { environment = {} } = options
      const session = await this.#client.startSession(nameInstance(this.identity, node), command, { environment })
      return execOver(session, () => session.signal(terminate), options)
    })
  }

  async openChannel(node: NodeName): Promise<Channel> {
    return translateErrors(async () =>
      openChannelOver(await this.#client.startSession(nameInstance(this.identity, node), ['sh']))
    )
  }

  async openShell(
    node: NodeName,
    size: { columns: number; rows: number; term: string },
    environment: Readonly<Record<string, string>> = {}
  ): Promise<Shell> {
    return translateErrors(async () => {
      // `su -l` clears the environment, except for the variables that -w names.
      const kept = Object.keys(environment).join()
      const login = ['su', '-l', ...(kept === '' ? [] : ['-w', kept]), 'root']
      // A shutdown stops and continues every process. `su` stops itself again when it sees that its shell was stopped,
      // and systemd would then wait for `su`. So `su` dies with a parent that reacts to the signals.
      const command = ['sh', '-c', 'setpriv --pdeathsig KILL "$@"; exit', 'sh', ...login]
      const session = await this.#client.startSession(nameInstance(this.identity, node), command, {
        terminal: size,
        environment: { ...environment, TERM: size.term }
      })
      return {
        onOutput: (listener) => session.onData((_stream, chunk) => listener(chunk)),
        write: session.write,
        resize: session.resize,
        pause: session.pause,
        resume: session.resume,
        exited: session.ended,
        close: session.close
      }
    })
  }

  readonly snapshots = {
    restoresFrozen: true,

    keys: (node: NodeName): Promise<readonly string[]> =>
      translateErrors(async () => {
        const found = await this.#client.find(`${this.#path(node)}/snapshots`)
        if (found === undefined) return []
        return z
          .array(z.string())
          .parse(found)
          .map((path) => path.slice(path.lastIndexOf('/') + 1).split('?')[0] ?? '')
      }),

    save: (node: NodeName, key: string): Promise<void> =>
      translateErrors(async () => {
        await this.#client.change('POST', `${this.#path(node)}/snapshots`, { name: key, stateful: false })
      }),

    restore: (node: NodeName, key: string): Promise<void> =>
      translateErrors(async () => {
        if ((await this.#state(node)) === 'absent') await this.#copyEarlierGeneration(node)
        await this.#changeState(node, 'stop', 'stopped', { force: true })
        const restore = () => this.#client.change('PUT', this.#path(node), { restore: key })
        await waitForFreedSpace(
          () => this.space(),
          () => retryWhileFull(restore)
        )
        // The snapshot may have the hardware addresses of an earlier generation,
        // and newer daemons start no NIC with the address of another NIC.
        const config = { 'volatile.eth0.hwaddr': '', 'volatile.eth1.hwaddr': '' }
        if (this.identity.generations[node] > 1) await this.#client.change('PATCH', this.#path(node), { config })
      }),

    delete: (node: NodeName, key: string): Promise<void> =>
      translateErrors(async () => {
        const path = `${this.#path(node)}/snapshots/${key}`
        if ((await this.#client.find(path)) !== undefined) await this.#client.change('DELETE', path)
      })
  }

  async space(): Promise<{ readonly free: number; readonly total: number }> {
    return translateErrors(async () => {
      const { space } = resourcesSchema.parse(await this.#client.get(`/1.0/storage-pools/${poolName}/resources`))
      return { free: space.total - space.used, total: space.total }
    })
  }
}
