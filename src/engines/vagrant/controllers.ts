import { readFile, rm, stat, statfs, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { environmentError, Interrupted } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { machineSizes, type NodeName, nodeNames } from '../../base/topology.ts'
import { openChannelOver } from '../channel.ts'
import type {
  Belonging,
  Channel,
  ControllerStatus,
  Controllers,
  DiskSpace,
  ExecOptions,
  ExecResult,
  MachineState,
  Shell,
  TestbedIdentity
} from '../engine.ts'
import { execOver } from '../exec.ts'
import { getHostSlowness } from '../host-slowness.ts'
import type { Hypervisor } from './hypervisor.ts'
import { trackBoot } from './progress.ts'
import type { SshConnections } from './ssh.ts'
import type { Vagrant } from './vagrant.ts'
import { hasEmulatedMachines } from './vagrantfile.ts'

/** ssh also waits for the children of a command, so they end too. apt is spared, because half an install blocks apt. */
const terminate = (pid: number): string =>
  `kill -TERM ${pid} $(ps -o pid=,comm= --ppid ${pid} | awk '$2 !~ /^(apt|dpkg)/ { print $1 }')`

/** These tools work on the machines of one testbed. */
export interface TestbedTools {
  /** The testbed's folder has the `Vagrantfile`, the keys, and Vagrant's own files. */
  readonly folder: string
  readonly vagrant: Vagrant
  readonly hypervisor: Hypervisor
  readonly connections: SshConnections
  /** Writes the `Vagrantfile`, the keys and the scripts. */
  readonly writeLabFolder: (job: Job) => Promise<void>
  /** This callback is called for each new machine, while the machine runs for the first time. */
  readonly onCreated: (node: NodeName) => Promise<void>
}

/** The services of a controller have this time to stop before the power is cut, in milliseconds. */
const gracefulLimit = 30_000

/** A short script, such as the script that sets the clock, has this time limit, in milliseconds. */
const shortLimit = 5000

/** Each try to set a clock waits up to `shortLimit`. A learner may have broken ssh, so there are only a few tries. */
const clockTries = 4

/** The size is in MiB. A snapshot holds only the memory that was used, and no lab fills a machine of full size. */
const maxSavedMemory = 4096

const isThere = (path: string): Promise<boolean> =>
  stat(path).then(
    () => true,
    () => false
  )

/** This script prints all addresses except the address of Vagrant's own NIC, over which this connection comes. */
const addressScript = `echo ready
for address in $(ip -4 -o addr show scope global | awk '{ split($4, part, "/"); print part[1] }'); do
  case " $SSH_CONNECTION " in *" $address "*) ;; *) echo "$address" ;; esac
done`

export class VagrantControllers implements Controllers {
  readonly identity: TestbedIdentity
  readonly #tools: TestbedTools

  constructor(identity: TestbedIdentity, tools: TestbedTools) {
    this.identity = identity
    this.#tools = tools
  }

  /** Machines of Vagrant have only one generation. */
  withIdentity(identity: TestbedIdentity): Controllers {
    return new VagrantControllers(identity, this.#tools)
  }

  /** Shared connections stay open for the next command. ssh closes them when they are not used. */
  [Symbol.dispose](): void {}

  stateOf(node: NodeName): Promise<MachineState> {
    return this.#tools.hypervisor.state(node)
  }

  async inspect(): Promise<readonly ControllerStatus[]> {
    return Promise.all(
      nodeNames.map(async (name): Promise<ControllerStatus> => {
        const state = await this.#tools.hypervisor.state(name)
        return { name, state, addresses: state === 'running' ? await this.#addresses(name) : [] }
      })
    )
  }

  async #addresses(node: NodeName): Promise<readonly string[]> {
    const answer = await this.#runBriefly(node, addressScript)
    return (answer ?? '')
      .split('\n')
      .filter((line) => line !== '')
      .sort()
  }

  /**
   * Runs a short script. @returns its output after the greeting, or undefined if the script failed or took too long
   * @param input is called when the script runs, which may be later than now
   */
  async #runBriefly(node: NodeName, script: string, input: () => string = () => ''): Promise<string | undefined> {
    try {
      const program = await this.#tools.connections.run(node, script, [], { withoutVagrant: true })
      const timer = setTimeout(program.close, shortLimit * getHostSlowness())
      const chunks: Buffer[] = []
      program.onData((stream, chunk) => {
        if (stream === 'stdout') chunks.push(chunk)
      })
      program.write(input())
      program.end()
      const code = await program.ended
      clearTimeout(timer)
      return code === 0 ? Buffer.concat(chunks).toString('utf8') : undefined
    } catch {
      // The machine boots, or the learner has broken ssh.
      return undefined
    }
  }

  /** Returns the path of a file that exists when a machine is complete. */
  #finished(node: NodeName): string {
    return join(this.#tools.folder, `made-${node}`)
  }

  async hasUnfinished(): Promise<boolean> {
    return (await Promise.all(nodeNames.map((node) => isThere(this.#finished(node))))).includes(false)
  }

  async isEmulated(): Promise<boolean> {
    return hasEmulatedMachines(await readFile(join(this.#tools.folder, 'Vagrantfile'), 'utf8').catch(() => ''))
  }

  async create(job: Job): Promise<void> {
    await this.#tools.writeLabFolder(job)
    // The machines are created in turn. On a small host, three boots at once would take longer than Vagrant waits.
    for (const [index, node] of nodeNames.entries()) {
      const report = (done: number): void =>
        job.report({ step: 'create-controllers', node, done: (index + done) / nodeNames.length })
      report(0)
      await this.#createController(node, report, job.signal)
    }
    job.report({ step: 'create-controllers', done: 1 })
  }

  async #createController(node: NodeName, report: (done: number) => void, signal: AbortSignal): Promise<void> {
    const { vagrant, hypervisor, connections } = this.#tools
    const finished = this.#finished(node)
    const isAbsent = (await hypervisor.state(node)) === 'absent'
    if (!isAbsent && (await isThere(finished))) return
    // Vagrant reuses the machine of an interrupted command, but waits for the boot only if it starts the machine.
    await (isAbsent ? hypervisor.clear(node) : this.stop([node], 'gracefully'))
    await rm(finished, { force: true })
    let progress = trackBoot()
    await vagrant.call(['up', node, '--provision'], {
      signal,
      onMessage: (message) => {
        progress = progress.after(message)
        report(progress.done)
      }
    })
    await connections.renew(node)
    await this.#tools.onCreated(node)
    // The new configuration takes effect at the next boot. An orderly shutdown leaves the disk complete.
    const off = await connections.run(node, 'echo ready; sync; systemctl poweroff')
    off.end()
    await off.ended
    await this.#waitUntilOff(node)
    await connections.drop(node)
    await writeFile(finished, '')
    if (signal.aborted) throw new Interrupted()
  }

  async #waitUntilOff(node: NodeName): Promise<void> {
    const { hypervisor } = this.#tools
    const until = Date.now() + gracefulLimit * getHostSlowness()
    while ((await hypervisor.state(node)) === 'running' && Date.now() < until) await pause(250)
    if ((await hypervisor.state(node)) !== 'stopped') await hypervisor.powerOff(node)
  }

  async start(nodes: readonly NodeName[]): Promise<void> {
    const { hypervisor } = this.#tools
    await Promise.all(
      nodes.map(async (node) => {
        if ((await hypervisor.state(node)) === 'stopped') await hypervisor.start(node)
      })
    )
    await this.thaw(nodes)
  }

  async stop(nodes: readonly NodeName[], how: 'gracefully' | 'at-once'): Promise<void> {
    const { hypervisor, connections } = this.#tools
    await Promise.all(
      nodes.map(async (node) => {
        const state = await hypervisor.state(node)
        if (state === 'stopped' || state === 'absent') return
        if (how === 'gracefully' && state === 'running') {
          await hypervisor.pressPower(node)
          await this.#waitUntilOff(node)
        } else await hypervisor.powerOff(node)
        await connections.drop(node)
      })
    )
  }

  async #inState(nodes: readonly NodeName[], state: 'running' | 'frozen'): Promise<readonly NodeName[]> {
    const states = await Promise.all(nodes.map((node) => this.#tools.hypervisor.state(node)))
    return nodes.filter((_, index) => states[index] === state)
  }

  async freeze(nodes: readonly NodeName[]): Promise<void> {
    const running = await this.#inState(nodes, 'running')
    // A snapshot may be restored without its memory, so the disk has to be complete.
    await Promise.all(running.map((node) => this.#runBriefly(node, 'echo ready; sync')))
    await Promise.all(running.map((node) => this.#tools.hypervisor.pause(node)))
  }

  async thaw(nodes: readonly NodeName[]): Promise<void> {
    const frozen = await this.#inState(nodes, 'frozen')
    await Promise.all(frozen.map((node) => this.#tools.hypervisor.resume(node)))
    await Promise.all(frozen.map((node) => this.#setClock(node)))
  }

  /** The clock of a machine stands still while it is frozen or saved. */
  async #setClock(node: NodeName): Promise<void> {
    const script = 'echo ready; read -r now; date -u -s "@$now"'
    // The network of a machine may need some seconds after a pause.
    for (let tries = 0; tries < clockTries; tries += 1) {
      if ((await this.#runBriefly(node, script, () => `${Date.now() / 1000}\n`)) !== undefined) return
    }
  }

  async setClocks(): Promise<void> {
    await Promise.all((await this.#inState(nodeNames, 'running')).map((node) => this.#setClock(node)))
  }

  #links(): NonNullable<Hypervisor['links']> {
    const { links } = this.#tools.hypervisor
    if (links === undefined) throw environmentError('vagrant-links', {})
    return links
  }

  /** Unplugs the two networks of a running machine. */
  cutLinks(node: NodeName): Promise<void> {
    return this.#links().cut(node)
  }

  healLinks(node: NodeName): Promise<void> {
    return this.#links().heal(node)
  }

  belongings(): Promise<readonly Belonging[]> {
    return this.#tools.hypervisor.belongings()
  }

  async remove(job: Job): Promise<void> {
    const { folder, vagrant, hypervisor, connections } = this.#tools
    job.report({ step: 'remove', done: 0 })
    for (const node of nodeNames) await connections.drop(node)
    if (await isThere(join(folder, 'Vagrantfile'))) await vagrant.call(['destroy', '--force'], { signal: job.signal })
    job.report({ step: 'remove', done: 0.8 })
    await hypervisor.sweep()
    await rm(folder, { recursive: true, force: true })
  }

  async exec(node: NodeName, command: readonly string[], options: ExecOptions = {}): Promise<ExecResult> {
    const { connections } = this.#tools
    const assignments = Object.entries(options.environment ?? {}).map(([name, value]) => `${name}=${value}`)
    // The greeting is the process id, by which another session can end the command. A missing command gives 127.
    const script = 'echo $$; exec "$@"'
    const words = assignments.length === 0 ? command : ['env', ...assignments, ...command]
    const program = await connections.run(node, script, words)
    const abort = (): void => void this.#runBriefly(node, `echo ready; ${terminate(Number(program.greeting))}`)
    return execOver(program, abort, options)
  }

  async openChannel(node: NodeName): Promise<Channel> {
    return openChannelOver(await this.#tools.connections.run(node, 'echo ready; exec sh'))
  }

  async openShell(
    node: NodeName,
    size: { columns: number; rows: number; term: string },
    environment: Readonly<Record<string, string>> = {}
  ): Promise<Shell> {
    const names = Object.keys(environment).join()
    const login = ['su', '-l', ...(names === '' ? [] : ['-w', names]), 'root']
    const assignments = Object.entries(environment).map(([name, value]) => `${name}=${value}`)
    const script = 'stty sane cols "$1" rows "$2"; tty; shift 2; exec env "$@"'
    const words = [String(size.columns), String(size.rows), ...assignments, ...login]
    const program = await this.#tools.connections.run(node, script, words, { terminal: size.term })
    const terminal = program.greeting
    return {
      onOutput: (listener) => program.onData((_stream, chunk) => listener(chunk)),
      write: program.write,
      // ssh passes on the size of a terminal only if ssh itself runs in a terminal.
      resize: (columns, rows) => {
        const size = `cols ${Math.trunc(columns)} rows ${Math.trunc(rows)}`
        if (/^\/dev\/pts\/\d+$/.test(terminal)) void this.#runBriefly(node, `echo ready; stty -F ${terminal} ${size}`)
      },
      pause: program.pause,
      resume: program.resume,
      exited: program.ended,
      close: program.close
    }
  }

  readonly snapshots = {
    keys: async (node: NodeName): Promise<readonly string[]> =>
      (await this.#tools.hypervisor.state(node)) === 'absent' ? [] : this.#tools.hypervisor.snapshots.keys(node),

    save: (node: NodeName, key: string): Promise<void> => this.#tools.hypervisor.snapshots.save(node, key),

    restore: async (node: NodeName, key: string): Promise<void> => {
      const { hypervisor, connections } = this.#tools
      if (!(await this.snapshots.keys(node)).includes(key))
        throw environmentError('vagrant-failed', { detail: `${node}: ${key}` })
      await connections.drop(node)
      await hypervisor.snapshots.restore(node, key)
      // VMware starts a restored machine although it is told not to.
      if ((await hypervisor.state(node)) === 'running') await this.#setClock(node)
    },

    delete: async (node: NodeName, key: string): Promise<void> => {
      if ((await this.stateOf(node)) !== 'absent') await this.#tools.hypervisor.snapshots.delete(node, key)
    },

    dropMemory: async (node: NodeName, key: string): Promise<void> =>
      this.#tools.hypervisor.snapshots.dropMemory?.(node, key)
  }

  async space(): Promise<DiskSpace> {
    const { bavail, blocks, bsize } = await statfs(await this.#tools.hypervisor.diskFolder())
    const memory = Math.min(machineSizes[this.identity.size].memory, maxSavedMemory) * 1024 ** 2
    return { free: bavail * bsize, total: blocks * bsize, perSnapshot: nodeNames.length * memory }
  }
}
