import { environmentError, internalError } from '../../base/errors.ts'
import { LxdClient, type RemoteTarget } from '../../engines/lxd/client.ts'
import type { ClassRegister, Seat, Server } from '../store.ts'
import { fetchMachines, runOnServer, type ServerMachine } from './reach.ts'

export const makeRemoteTarget = ({ remote, member }: ServerMachine, project: string): RemoteTarget => ({
  remote,
  project,
  member
})

/** The pool has all servers of a class. Each server is asked once for its machines, when a machine is needed. */
export class ServerPool implements Disposable {
  readonly #register: ClassRegister
  readonly #machines = new Map<string, Promise<readonly ServerMachine[]>>()
  readonly #clients = new Map<string, LxdClient>()

  constructor(register: ClassRegister) {
    this.#register = register
  }

  machinesOf(server: Server): Promise<readonly ServerMachine[]> {
    return this.#machines.getOrInsertComputed(server.fingerprint, () => fetchMachines(this.#register, server))
  }

  /** Drops the cached machines of a server, so that the server is asked again. */
  forget(fingerprint: string): void {
    this.#machines.delete(fingerprint)
  }

  /** @throws environment error `class-server-…` if the machine of the seat does not answer */
  async machineOf(seat: Pick<Seat, 'server' | 'member'>): Promise<ServerMachine> {
    const server = this.#register.servers.find(({ fingerprint }) => fingerprint === seat.server)
    if (server === undefined) throw internalError('a seat without a server')
    const machine = (await this.machinesOf(server)).find(({ member }) => member === seat.member)
    if (machine?.isOnline) return machine
    throw environmentError('class-server-silent', { server: seat.member ?? '', detail: 'offline' })
  }

  /** Does some work on the machine of a seat. */
  async at<T>(seat: Pick<Seat, 'server' | 'member'>, work: (machine: ServerMachine) => Promise<T>): Promise<T> {
    const machine = await this.machineOf(seat)
    return runOnServer(machine.name, () => work(machine))
  }

  /** Returns a client for a project on one machine, or without a project for what the whole server shares. */
  client(machine: ServerMachine, project?: string): LxdClient {
    const target =
      project === undefined ? { remote: machine.remote, project: 'default' } : makeRemoteTarget(machine, project)
    const key = JSON.stringify([machine.remote.address, machine.member, project])
    return this.#clients.getOrInsertComputed(key, () => new LxdClient(target))
  }

  [Symbol.dispose](): void {
    for (const client of this.#clients.values()) client[Symbol.dispose]()
  }
}
