import { hash } from 'node:crypto'
import { rm, stat } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import writeFileAtomic from 'write-file-atomic'
import { environmentError } from '../../base/errors.ts'
import { type PipedProgram, startPiped } from '../../base/programs/piped.ts'
import type { NodeName } from '../../base/topology.ts'
import { formatDetail } from './failure.ts'
import { buildRootCommand, getUsableSocket, parseSshConfig, renderSshConfig } from './ssh-config.ts'

export interface SessionOptions {
  /** This value is for TERM. Without the value, the program gets no terminal. */
  readonly terminal?: string
  /** With this flag, only the known address is used. `vagrant ssh-config` can take a minute while a machine boots. */
  readonly withoutVagrant?: true
}

export interface RemoteProgram extends PipedProgram {
  /** The greeting is the first line of output, which proves that the program runs. */
  readonly greeting: string
}

/** The greeting ends after this number of bytes, even without a line end. */
const maxGreetingBytes = 4096

/** A configuration that is younger than this time, in ms, is not renewed, because the machine may still boot. */
const freshFor = 30_000

type Started =
  | { readonly kind: 'greeted'; readonly program: RemoteProgram }
  | { readonly kind: 'failed'; readonly detail: string }
  /** Another machine has answered, and has run nothing. */
  | { readonly kind: 'other' }

/** Waits for the first line of output. */
const greeted = (program: PipedProgram): Promise<Started> =>
  new Promise((resolve) => {
    let seen = Buffer.alloc(0)
    let complaint = ''
    program.onData((stream, chunk) => {
      if (stream === 'stderr') {
        complaint = `${complaint}${chunk.toString('utf8')}`.slice(-maxGreetingBytes)
        return
      }
      seen = Buffer.concat([seen, chunk])
      const end = seen.indexOf(10)
      if (end < 0 && seen.length < maxGreetingBytes) return
      const greeting = seen.subarray(0, end).toString('utf8').trim()
      const rest = seen.subarray(end + 1)
      resolve({
        kind: 'greeted',
        program: {
          ...program,
          greeting,
          onData: (listener) => {
            if (rest.length > 0) listener('stdout', rest)
            program.onData(listener)
          }
        }
      })
    })
    void program.ended.then((code) => resolve({ kind: 'failed', detail: formatDetail(complaint) || `ssh: ${code}` }))
  })

/** On macOS, the home's path is often too long for a socket. The temporary folder is short, and is the user's own. */
const shorter = (path: string): string =>
  process.platform === 'darwin' ? join(tmpdir(), `q-${hash('sha256', path).slice(0, 12)}`) : path

const otherMachine = 'quorate: another machine answers at this address'

/** This test precedes each script. The machines of a testbed share a key, and a boot may change their ports. */
const onlyOn = (addresses: readonly string[]): string =>
  `grep -qsx ${addresses.map((one) => `-e ${one}`).join(' ')} /sys/class/net/*/address || { echo '${otherMachine}'; exit 1; }`

/** Answers questions about machines that ssh does not reach. */
export interface ReachableMachines {
  /** Returns the output of `vagrant ssh-config`. */
  sshConfig(node: NodeName): Promise<string>
  isRunning(node: NodeName): Promise<boolean>
  /** Returns the MAC addresses of a machine's NICs in the testbed. A learner changes the host name, but not these. */
  addressesOf(node: NodeName): readonly string[]
}

/** Runs programs as root on the machines of a testbed, over ssh. */
export class SshConnections {
  readonly #folder: string
  readonly #machines: ReachableMachines

  /** @param folder for the configurations and the sockets of shared connections */
  constructor(folder: string, machines: ReachableMachines) {
    this.#folder = folder
    this.#machines = machines
  }

  #file(node: NodeName): string {
    return join(this.#folder, `ssh-${node}`)
  }

  /** Asks Vagrant for the address of a machine, stores the address, and closes connections to the old address. */
  async renew(node: NodeName): Promise<void> {
    const target = parseSshConfig(await this.#machines.sshConfig(node)).get(node)
    await this.drop(node)
    if (target === undefined) await rm(this.#file(node), { force: true })
    else {
      const own = join(this.#folder, `s-${node}`)
      const socket = getUsableSocket(own, process.platform) ?? getUsableSocket(shorter(own), process.platform)
      await writeFileAtomic(this.#file(node), renderSshConfig(node, target, socket), { mode: 0o600 })
    }
  }

  async #isOld(node: NodeName): Promise<boolean> {
    const { mtimeMs } = await stat(this.#file(node)).catch(() => ({ mtimeMs: 0 }))
    return Date.now() - mtimeMs > freshFor
  }

  async #start(
    node: NodeName,
    script: string,
    args: readonly string[],
    { terminal }: SessionOptions
  ): Promise<Started> {
    const how = terminal === undefined ? ['-T'] : ['-tt', '-e', 'none']
    const environment = terminal === undefined ? {} : { TERM: terminal }
    const command = buildRootCommand(`${onlyOn(this.#machines.addressesOf(node))}\n${script}`, args)
    const started = await greeted(startPiped('ssh', ['-F', this.#file(node), ...how, node, command], environment))
    if (started.kind !== 'greeted' || started.program.greeting !== otherMachine) return started
    started.program.close()
    return { kind: 'other' }
  }

  /**
   * Runs a script as root. Its first line of output is its greeting.
   * @throws environment error `engine-refused` if ssh cannot log in
   */
  async run(
    node: NodeName,
    script: string,
    args: readonly string[] = [],
    options: SessionOptions = {}
  ): Promise<RemoteProgram> {
    let started = await this.#start(node, script, args, options)
    // A machine that was created again has another address.
    if (
      started.kind !== 'greeted' &&
      !options.withoutVagrant &&
      (started.kind === 'other' || (await this.#isOld(node))) &&
      (await this.#machines.isRunning(node))
    ) {
      await this.renew(node)
      started = await this.#start(node, script, args, options)
    }
    if (started.kind === 'greeted') return started.program
    if (started.kind === 'other') throw environmentError('vagrant-other-machine', { node })
    throw environmentError('engine-refused', { detail: `${node}: ${started.detail}` })
  }

  /** Closes the shared connection to a machine, for example because its power was cut. */
  async drop(node: NodeName): Promise<void> {
    if ((await stat(this.#file(node)).catch(() => undefined)) === undefined) return
    await startPiped('ssh', ['-F', this.#file(node), '-O', 'exit', node]).ended
  }
}
