import { join } from 'node:path'
import { findNamedMirror } from '../../base/downloads.ts'
import { environmentError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { type Release, releases } from '../../base/release.ts'
import type { Belonging, Controllers, DoctorFinding, Engine, TestbedIdentity, TestbedNotes } from '../engine.ts'
import type { Host } from '../host.ts'
import { findArchitecture, hashRecipe, recipeFolder, type Target } from '../image/recipe.ts'
import { listBelongings, removeAllBelongings } from './belongings.ts'
import { LxdClient, type LxdTarget } from './client.ts'
import { LxdControllers } from './controllers.ts'
import { type DaemonKind, findDaemon, getDisksFolder } from './daemon.ts'
import { admitToDaemon, examineLxd, fixLxd, type Installation } from './doctor.ts'
import { translateErrors } from './failure.ts'
import { projectName } from './names.ts'
import { findRemains, listNotes, writeNote } from './notes.ts'
import { prepareLxd } from './prepare.ts'
import { isTemplateReady, readRecipe } from './template.ts'

/** This engine is the LXD or Incus on this machine. */
export class LxdEngine implements Engine {
  readonly #kind: DaemonKind
  readonly #host: Host
  readonly #cacheFolder: string

  constructor(kind: DaemonKind, host: Host, cacheFolder: string) {
    this.#kind = kind
    this.#host = host
    this.#cacheFolder = cacheFolder
  }

  /** @throws environment error `engine-not-running`, or `engine-group` if this user may not use the engine */
  async #connect(): Promise<LxdClient<LxdTarget>> {
    const daemon = await findDaemon(this.#host, this.#kind)
    if (daemon.state === 'forbidden') throw environmentError('engine-group', { group: daemon.group })
    if (daemon.state !== 'ready') throw environmentError('engine-not-running', {})
    return new LxdClient({ socketPath: daemon.socketPath, project: projectName })
  }

  async #with<T>(use: (client: LxdClient<LxdTarget>) => Promise<T>): Promise<T> {
    using client = await this.#connect()
    return await translateErrors(() => use(client))
  }

  #target(release: Release): Target {
    const { architecture, platform } = this.#host
    const known = findArchitecture(architecture)
    if (known === undefined) throw environmentError('platform-unsupported', { platform: `${platform} ${architecture}` })
    return { architecture: known, release }
  }

  /** Returns the hash of the present recipe for a release. */
  async #hash(release: Release): Promise<string> {
    const architecture = findArchitecture(this.#host.architecture) ?? { debian: 'amd64', engine: 'x86_64' }
    return hashRecipe(recipeFolder, { architecture, release })
  }

  async #installation(release: Release): Promise<Installation> {
    return { kind: this.#kind, host: this.#host, release, hash: await this.#hash(release) }
  }

  async examine(release: Release): Promise<readonly DoctorFinding[]> {
    return examineLxd(await this.#installation(release))
  }

  async fix(release: Release, job: Job): Promise<void> {
    await fixLxd(await this.#installation(release), job)
  }

  admit(user: string, job: Job): Promise<void> {
    return admitToDaemon(this.#host, this.#kind, user, job)
  }

  async isPrepared(release: Release): Promise<boolean> {
    const hash = await this.#hash(release)
    return this.#with((client) => isTemplateReady(client, hash))
  }

  async prepare(release: Release, job: Job): Promise<void> {
    const [hash, kept] = await Promise.all([this.#hash(release), Promise.all(releases.map((one) => this.#hash(one)))])
    await this.#with((client) =>
      prepareLxd(
        {
          client,
          hash,
          kept,
          freeBytes: () => this.#host.freeDiskBytes(getDisksFolder(client.target.socketPath)),
          build: {
            runProgram: this.#host.runProgram,
            recipeFolder,
            imagesFolder: join(this.#cacheFolder, 'images'),
            target: this.#target(release),
            mirror: findNamedMirror(this.#host.environment),
            user: this.#host.user
          }
        },
        job
      )
    )
  }

  async controllers(identity: TestbedIdentity): Promise<Controllers> {
    const client = await this.#connect()
    return new LxdControllers(client, identity, async () => readRecipe(client, await this.#hash(identity.release)))
  }

  readonly notes: TestbedNotes = {
    write: (id, note) => this.#with((client) => writeNote(client, id, note)),
    list: () => this.#with(listNotes),
    findRemains: (id) => this.#with((client) => findRemains(client, id))
  }

  async belongings(): Promise<readonly Belonging[]> {
    return this.#with(listBelongings)
  }

  async removeAll(job: Job): Promise<void> {
    await this.#with((client) => removeAllBelongings(client, job))
  }
}
