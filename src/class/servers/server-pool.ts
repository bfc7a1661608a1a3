import { environmentError, internalError } from '../../base/errors.ts'
import { LxdClient, type RemoteTarget } from '../../engines/lxd/client.ts'
import type { ClassRegister, Seat, Server } from '../store.ts'
import { fetchSites, runOnServer, type Site } from './reach.ts'

export const makeRemoteTarget = ({ remote, member }: Site, project: string): RemoteTarget => ({
  remote,
  project,
  member
})

/** The pool has all servers of a class. Each server is asked once for its machines, when a machine is needed. */
export class ServerPool {
  readonly #register: ClassRegister
  readonly #sites = new Map<string, Promise<readonly Site[]>>()
  readonly #clients = new Map<string, LxdClient>()

  constructor(register: ClassRegister) {
    this.#register = register
  }

  sitesOf(server: Server): Promise<readonly Site[]> {
    const sites = this.#sites.get(server.fingerprint) ?? fetchSites(this.#register, server)
    this.#sites.set(server.fingerprint, sites)
    return sites
  }

  /** Drops the cached machines of a server, so that the server is asked again. */
  forget(fingerprint: string): void {
    this.#sites.delete(fingerprint)
  }

  /** @throws environment error `class-server-…` if the machine of the seat does not answer */
  async siteOf(seat: Pick<Seat, 'server' | 'member'>): Promise<Site> {
    const server = this.#register.servers.find(({ fingerprint }) => fingerprint === seat.server)
    if (server === undefined) throw internalError('a seat without a server')
    const site = (await this.sitesOf(server)).find(({ member }) => member === seat.member)
    if (site?.isOnline) return site
    throw environmentError('class-server-silent', { server: seat.member ?? '', detail: 'offline' })
  }

  /** Does some work on the machine of a seat. */
  async at<T>(seat: Pick<Seat, 'server' | 'member'>, work: (site: Site) => Promise<T>): Promise<T> {
    const site = await this.siteOf(seat)
    return runOnServer(site.name, () => work(site))
  }

  /** Returns a client for a project on one machine, or without a project for what the whole server shares. */
  client(site: Site, project?: string): LxdClient {
    const target = project === undefined ? { remote: site.remote, project: 'default' } : makeRemoteTarget(site, project)
    const key = JSON.stringify([site.remote.address, site.member, project])
    return this.#clients.getOrInsertComputed(key, () => new LxdClient(target))
  }

  close(): void {
    for (const client of this.#clients.values()) client[Symbol.dispose]()
  }
}
