import { existsSync } from 'node:fs'
import { copyFile, mkdir, readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import writeFileAtomic from 'write-file-atomic'
import { environmentError } from '../../base/errors.ts'
import type { CardChange, Job } from '../../base/job.ts'
import { defaultRelease, type Release } from '../../base/release.ts'
import { rootFolder } from '../../base/root.ts'
import { buildTopology, machineSizes, nodeNames } from '../../base/topology.ts'
import { formatGiB } from '../amounts.ts'
import type { EngineFolders } from '../definition.ts'
import type { Belonging, CourseBox, DoctorFinding, Engine, TestbedIdentity } from '../engine.ts'
import type { Host } from '../host.ts'
import { runOrExplain } from '../image/build.ts'
import { recipeFolder } from '../image/recipe.ts'
import { admitUser } from '../user-rights.ts'
import { keepArchive } from './archive.ts'
import { boxFolder } from './box.ts'
import { Boxes } from './boxes.ts'
import { VagrantControllers } from './controllers.ts'
import { type BoxSituation, examineVagrant, fixVagrant } from './doctor.ts'
import { buildEquipScript } from './equip.ts'
import { openGenericProvider } from './generic-provider.ts'
import { testKvm } from './hardware.ts'
import { getLibvirtUri, openLibvirt } from './libvirt.ts'
import type { BoxProvider } from './providers.ts'
import { SshConnections } from './ssh.ts'
import { Vagrant } from './vagrant.ts'
import { getMacAddress, nics, renderVagrantfile } from './vagrantfile.ts'
import { openVirtualBox } from './virtualbox.ts'

const template = join(rootFolder, 'Vagrantfile.tpl')
const provisionScript = join(boxFolder, 'provision.sh')

const mebibyte = 1024 ** 2

/** This engine works with any provider that Vagrant can use. */
export class VagrantEngine implements Engine {
  readonly #host: Host
  readonly #machines: string
  readonly #boxes: Boxes

  constructor(host: Host, { cache, machines }: EngineFolders) {
    this.#host = host
    this.#machines = machines
    this.#boxes = new Boxes(host, cache)
  }

  /** Writes the files of a testbed's folder. The call can be repeated. */
  async #furnish(identity: TestbedIdentity, folder: string, provider: string, { signal }: Job): Promise<void> {
    const { runProgram, platform } = this.#host
    const key = join(folder, 'id_ed25519')
    if (!existsSync(key)) {
      const comment = `quorate-${identity.id}`
      await runOrExplain(
        { runProgram },
        ['ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-C', comment, '-f', key],
        { signal },
        'ssh-keygen'
      )
    }
    const { box, archive } = await this.#boxes.require(identity.release, provider)
    const rendered = renderVagrantfile(await readFile(template, 'utf8'), identity, {
      box,
      ...(archive === undefined ? {} : { archive }),
      hardware: platform !== 'linux' || (await testKvm(runProgram)),
      publicKey: (await readFile(`${key}.pub`, 'utf8')).trim()
    })
    const file = join(folder, 'Vagrantfile')
    const earlier = await readFile(file, 'utf8').catch(() => undefined)
    // An interrupted `up` may have left a machine of another box, which the scripts for this box would not complete.
    if (earlier !== undefined && !earlier.includes(JSON.stringify(box)))
      await new Vagrant(folder, runProgram).call(['destroy', '--force'], { signal })
    await copyFile(provisionScript, join(folder, 'provision.sh'))
    await writeFileAtomic(join(folder, 'equip.sh'), await buildEquipScript(recipeFolder, identity.release))
    await writeFileAtomic(file, rendered)
  }

  /** @throws environment error `vagrant-memory` if this host has less memory than three machines together */
  #checkMemory({ size }: TestbedIdentity): void {
    const needed = nodeNames.length * machineSizes[size].memory * mebibyte
    const has = this.#host.memoryBytes()
    if (has < needed) throw environmentError('vagrant-memory', { size, needed: formatGiB(needed), has: formatGiB(has) })
  }

  /** The first machine of a foreign box downloads the package archive. This host keeps it for all other machines. */
  async #keepArchive(
    { release }: TestbedIdentity,
    provider: string,
    connections: SshConnections,
    node: (typeof nodeNames)[number]
  ): Promise<void> {
    const { archive } = await this.#boxes.choose(release, provider)
    if (archive !== undefined && !existsSync(archive)) await keepArchive(connections, node, archive)
  }

  /** Returns the provider of a testbed. Vagrant chooses the provider once, when the testbed is created. */
  async #provider(release: Release, folder: string): Promise<string> {
    const file = join(folder, 'provider')
    const known = await readFile(file, 'utf8').catch(() => undefined)
    if (known !== undefined) return known
    const { provider } = await this.#boxes.choose(release)
    await mkdir(folder, { recursive: true, mode: 0o700 })
    await writeFileAtomic(file, provider)
    return provider
  }

  async controllers(identity: TestbedIdentity): Promise<VagrantControllers> {
    const { runProgram, environment } = this.#host
    const folder = join(this.#machines, identity.id)
    const vagrant = new Vagrant(folder, runProgram)
    const provider = await this.#provider(identity.release, folder)
    const hypervisor =
      provider === 'libvirt'
        ? openLibvirt(identity, runProgram, getLibvirtUri(environment))
        : provider === 'virtualbox'
          ? openVirtualBox(identity, this.#host, folder)
          : openGenericProvider(identity, vagrant)
    const connections = new SshConnections(folder, {
      sshConfig: (node) => vagrant.sshConfig(node),
      isRunning: async (node) => (await hypervisor.state(node)) === 'running',
      addressesOf: (node) => nics.map((nic) => getMacAddress(identity, node, nic))
    })
    return new VagrantControllers(identity, {
      folder,
      vagrant,
      hypervisor,
      connections,
      writeLabFolder: async (job) => {
        this.#checkMemory(identity)
        await this.#furnish(identity, folder, provider, job)
        await this.announcePrompt(identity, 'add', job)
      },
      onCreated: (node) => this.#keepArchive(identity, provider, connections, node)
    })
  }

  async announcePrompt({ id, release }: TestbedIdentity, change: CardChange, job: Job): Promise<void> {
    if (this.#host.platform === 'win32' && (await this.#provider(release, join(this.#machines, id))) === 'virtualbox')
      job.onAdministratorPrompt?.(change)
  }

  async isPrepared(release: Release): Promise<boolean> {
    return (await this.#boxes.choose(release)).isThere
  }

  prepare(release: Release, job: Job): Promise<void> {
    return this.#boxes.prepare(release, job)
  }

  /** Builds the box of the present recipe for libvirt from the distribution's packages. @returns its name in Vagrant */
  buildBox(release: Release, job: Job): Promise<string> {
    return this.#boxes.build(release, 'libvirt', job)
  }

  /** Builds a box for others, and writes it to a file. */
  exportBox(release: Release, provider: BoxProvider, file: string, job: Job): Promise<void> {
    return this.#boxes.export(release, provider, file, job)
  }

  takeBox(source: string, release: Release, job: Job): Promise<void> {
    return this.#boxes.take(source, release, job)
  }

  async requireBox(release: Release, boxes: readonly CourseBox[], job: Job): Promise<void> {
    await this.#boxes.takeFromCourse(boxes, release, job)
    await this.#boxes.require(release, undefined, boxes)
  }

  async #boxSituation(release: Release): Promise<BoxSituation> {
    const hasLab = (await this.#labIds()).some((id) => existsSync(join(this.#machines, id, 'Vagrantfile')))
    return { choose: () => this.#boxes.choose(release), hasLab, release }
  }

  async examine(release: Release, boxes: readonly CourseBox[] = []): Promise<readonly DoctorFinding[]> {
    return examineVagrant(this.#host, { ...(await this.#boxSituation(release)), boxes })
  }

  async fix(release: Release, job: Job): Promise<void> {
    return fixVagrant(this.#host, await this.#boxSituation(release), job)
  }

  /** libvirt asks polkit, which reads the groups of a user again each time. */
  admit(user: string): Promise<void> {
    return admitUser(this.#host, user, 'libvirt')
  }

  async #labIds(): Promise<readonly string[]> {
    return (await readdir(this.#machines).catch(() => [])).filter((name) => /^[0-9a-f]{8}$/.test(name))
  }

  async #labs(): Promise<readonly VagrantControllers[]> {
    const ids = await this.#labIds()
    // Listing and removing need only the id.
    const others = {
      topology: buildTopology('10.77'),
      release: defaultRelease,
      size: 'small',
      generations: { controller1: 1, controller2: 1, controller3: 1 }
    } as const
    return Promise.all(ids.map((id) => this.controllers({ id, ...others })))
  }

  async belongings(): Promise<readonly Belonging[]> {
    const ofLabs = await Promise.all((await this.#labs()).map((lab) => lab.belongings()))
    return [...ofLabs.flat(), ...(await this.#boxes.belongings())]
  }

  async removeAll(job: Job): Promise<void> {
    for (const lab of await this.#labs()) {
      await this.announcePrompt(lab.identity, 'remove', job)
      await lab.remove(job)
    }
    await this.#boxes.remove()
  }
}
