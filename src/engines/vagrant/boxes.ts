import { copyFile, mkdir, readdir, readFile, rm } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import writeFileAtomic from 'write-file-atomic'
import { findNamedMirror, hideLogins } from '../../base/downloads.ts'
import { environmentError, getMessage, QuorateError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { type Release, releases } from '../../base/release.ts'
import type { Belonging, CourseBox } from '../engine.ts'
import type { Host } from '../host.ts'
import type { BuildContext } from '../image/build.ts'
import { findArchitecture, hashRecipe, recipeFolder } from '../image/recipe.ts'
import { installPackages } from '../install.ts'
import { ensureBox, hashBox, isBoxName, listMissingForBox, nameBuiltBox, nameCourseBox, nameGivenBox } from './box.ts'
import { isForOtherProcessor } from './box-metadata.ts'
import { findObstacle } from './failure.ts'
import { getLibvirtUri, removeBoxCopies } from './libvirt.ts'
import { type Box, parseBoxes, selectValues } from './machine-readable.ts'
import { parseDownloaded } from './progress.ts'
import { type BoxProvider, boxProviders, providers } from './providers.ts'
import { Vagrant } from './vagrant.ts'
import { VBoxManage } from './vboxmanage.ts'
import { removeUnusedMasters } from './virtualbox-shared.ts'

/** A choice has the provider and the box for the machines of a testbed. */
export interface BoxChoice {
  readonly provider: string
  /** The box has this name in Vagrant. The name is undefined if no box was given and this machine cannot build one. */
  readonly box: string | undefined
  /** This flag is true if Vagrant has the box already. */
  readonly isThere: boolean
  /**
   * The box of `--box` may have no package archive. For that box only, this file on this host keeps the archive
   * that the first machine downloads.
   */
  readonly archive?: string
  /** This name is set if there is no box because the given box is for another processor. */
  readonly foreignBox?: string
}

/** mmdebstrap needs apt, and the boot loader exists only for Intel and AMD. */
export const canBuildBox = async ({ platform, architecture, findProgram }: Host): Promise<boolean> =>
  platform === 'linux' && architecture === 'x64' && (await findProgram('apt-get')) !== undefined

/** With this Vagrantfile, `vagrant status` names the provider that Vagrant would choose. */
const anyMachine = `Vagrant.configure("2") { |config| %w[${providers.join(' ')}].each { |name| config.vm.provider name } }\n`

/** A box in a catalogue has a name such as `bento/debian-13`. A path to a `.box` file may look the same. */
const isCatalogueName = (source: string): boolean => /^\w[\w.-]*\/\w[\w.-]*$/.test(source) && !source.endsWith('.box')

/** Finds the course's box for this processor. @param provider undefined before Vagrant is installed */
export const findCourseBox = (boxes: readonly CourseBox[], host: Host, provider?: string): CourseBox | undefined =>
  boxes.find(
    (box) =>
      box.architecture === findArchitecture(host.architecture)?.debian && (provider ?? box.provider) === box.provider
  )

/** Tests whether a machine has no box because of its processor. @param choice undefined before Vagrant is installed */
export const isProcessorTheReason = (boxes: readonly CourseBox[], choice?: BoxChoice): boolean =>
  choice?.foreignBox !== undefined || boxes.some(({ provider }) => provider === (choice?.provider ?? provider))

const missingBoxError = (release: Release, boxes: readonly CourseBox[], choice?: BoxChoice): QuorateError =>
  isProcessorTheReason(boxes, choice)
    ? environmentError('box-processor', {})
    : environmentError('box-needed', { provider: choice?.provider ?? 'Vagrant', release })

/** This class manages the boxes for controllers in this user's Vagrant, and their package archives. */
export class Boxes {
  readonly #host: Host
  readonly #cache: string

  /** @param cache a folder for files that can be created again */
  constructor(host: Host, cache: string) {
    this.#host = host
    this.#cache = cache
  }

  /** Returns a Vagrant for calls that concern no testbed. */
  async #vagrant(): Promise<Vagrant> {
    const folder = join(this.#cache, 'vagrant')
    await mkdir(folder, { recursive: true })
    await writeFileAtomic(join(folder, 'Vagrantfile'), anyMachine)
    return new Vagrant(folder, this.#host.runProgram)
  }

  async #known(): Promise<readonly Box[]> {
    return parseBoxes(await (await this.#vagrant()).call(['box', 'list']))
  }

  /** @throws environment error `box-unsupported` if this machine cannot build a box */
  async #buildContext(release: Release): Promise<BuildContext> {
    const { runProgram, user, architecture, platform } = this.#host
    const known = findArchitecture(architecture)
    if (known === undefined || !(await canBuildBox(this.#host)))
      throw environmentError('box-unsupported', { platform: `${platform} ${architecture}` })
    return {
      runProgram,
      recipeFolder,
      imagesFolder: join(this.#cache, 'boxes'),
      target: { architecture: known, release },
      mirror: findNamedMirror(this.#host.environment),
      user
    }
  }

  get #archives(): string {
    return join(this.#cache, 'archives')
  }

  /** Vagrant keeps a box with metadata only under its own name, so this file says which box was named last. */
  #choiceFile(release: Release): string {
    return join(this.#cache, 'vagrant', `box-${release}`)
  }

  /** Chooses the box of `--box`, or else the box that is built here. @param asked the provider, or Vagrant chooses */
  async choose(release: Release, asked?: string): Promise<BoxChoice> {
    const provider = asked ?? (await this.#defaultProvider())
    const architecture = findArchitecture(this.#host.architecture)
    if (!providers.includes(provider) || architecture === undefined)
      throw environmentError('vagrant-provider', { provider, known: providers.join(', ') })
    const names = (await this.#known()).filter((one) => one.provider === provider).map(({ name }) => name)
    const given = await readFile(this.#choiceFile(release), 'utf8').catch(() => nameGivenBox(release))
    const isForeign = names.includes(given) && (await isForOtherProcessor(this.#host, given, provider))
    if (names.includes(given) && !isForeign) {
      const hash = await hashRecipe(recipeFolder, { architecture, release })
      return { provider, box: given, isThere: true, archive: join(this.#archives, `given-${release}-${hash}.tar`) }
    }
    const buildable = boxProviders.find((one) => one === provider)
    if (buildable === undefined || !(await canBuildBox(this.#host)))
      return { provider, box: undefined, isThere: false, ...(isForeign && { foreignBox: given }) }
    const box = nameBuiltBox(await hashBox(await this.#buildContext(release), buildable))
    return { provider, box, isThere: names.includes(box) }
  }

  /** Works like `choose`. @throws environment error `box-needed` or `box-processor` if there is no box to choose */
  async require(
    release: Release,
    asked?: string,
    ofCourse: readonly CourseBox[] = []
  ): Promise<BoxChoice & { readonly box: string }> {
    const choice = await this.choose(release, asked)
    if (choice.box === undefined) throw missingBoxError(release, ofCourse, choice)
    return { ...choice, box: choice.box }
  }

  async #defaultProvider(): Promise<string> {
    const vagrant = await this.#vagrant()
    const status = await vagrant.call(['status']).catch(async (error: unknown) => {
      const hasFoundNone = error instanceof QuorateError && error.code === 'vagrant-no-provider'
      if (!hasFoundNone || this.#host.environment['VAGRANT_DEFAULT_PROVIDER']) throw error
      // Vagrant says why it cannot use VirtualBox only when it has to use VirtualBox.
      const reason = await vagrant.call(['status'], { provider: 'virtualbox' }).catch((second: unknown) => second)
      throw findObstacle(reason) === undefined ? error : reason
    })
    const [provider] = selectValues(status, 'provider-name').values()
    if (provider === undefined) throw environmentError('vagrant-no-provider', { detail: '' })
    return provider
  }

  async #add(args: readonly string[], { report, signal }: Job): Promise<void> {
    report({ step: 'add-box' })
    await (await this.#vagrant()).call(['box', 'add', ...args], {
      signal,
      onMessage: (message) => {
        const done = parseDownloaded(message)
        if (done !== undefined) report({ step: 'add-box', done })
      }
    })
  }

  /** Builds the box for new testbeds, unless Vagrant has a box. */
  async prepare(release: Release, job: Job): Promise<void> {
    const { provider, isThere } = await this.require(release)
    const buildable = boxProviders.find((one) => one === provider)
    if (!isThere && buildable !== undefined) await this.build(release, buildable, job)
  }

  /** Takes a box from a file, a URL or a catalogue for new testbeds. @throws environment error `box-not-added` */
  async take(source: string, release: Release, job: Job): Promise<void> {
    const isUrl = /^[a-z]+:\/\//i.test(source)
    const isFile = !isUrl && (await this.#host.exists(source))
    if (!isUrl && !isFile && !isCatalogueName(source))
      throw environmentError('box-not-added', { source, detail: 'ENOENT' })
    const provider = await this.#defaultProvider()
    if (!isUrl && !isFile) {
      if (!(await this.#has(source, provider))) await this.#addNamed(source, ['--provider', provider], job)
      return this.#remember(source, release, provider)
    }
    const [place, options] = [isUrl ? source : resolve(source), ['--provider', provider, '--force']]
    let name = nameGivenBox(release)
    await this.#addNamed(place, [...options, '--name', name], job).catch((error: unknown) => {
      // Only Vagrant can tell a metadata.json from a box. For such a file, it refuses our name and says the real name.
      const own = error instanceof QuorateError && /^Actual name: (\S+)$/.exec(getMessage(error.cause))?.[1]
      if (!own) throw error
      name = own
      return this.#addNamed(place, options, job)
    })
    // The copies are from an earlier box with this name.
    await removeBoxCopies(name, this.#host.runProgram, getLibvirtUri(this.#host.environment))
    await this.#remember(name, release, provider)
  }

  /** Takes the course's box for this machine for new testbeds, if there is such a box. The box is downloaded once. */
  async takeFromCourse(boxes: readonly CourseBox[], release: Release, job: Job): Promise<void> {
    const host = this.#host
    if (findCourseBox(boxes, host) === undefined) {
      // A learner should not install Vagrant only to learn that the course has no box.
      if (!(await canBuildBox(host)) && (await host.findProgram('vagrant')) === undefined)
        throw missingBoxError(release, boxes)
      return
    }
    const provider = await this.#defaultProvider()
    const box = findCourseBox(boxes, host, provider)
    if (box === undefined) return
    const name = nameCourseBox(box.sha256)
    const options = ['--provider', provider, '--name', name, '--checksum-type', 'sha256', '--checksum', box.sha256]
    if (!(await this.#has(name, provider))) await this.#addNamed(box.url, options, job)
    if ((await this.choose(release, provider)).box !== name) await this.#remember(name, release, provider)
  }

  async #has(name: string, provider: string): Promise<boolean> {
    return (await this.#known()).some((box) => box.name === name && box.provider === provider)
  }

  /** @throws environment error `box-not-added`, with Vagrant's message as its cause */
  #addNamed(source: string, options: readonly string[], job: Job): Promise<void> {
    return this.#add([...options, source], job).catch((error: unknown) => {
      if (!(error instanceof QuorateError && ['vagrant-box', 'vagrant-failed'].includes(error.code))) throw error
      throw environmentError(
        'box-not-added',
        { source: hideLogins(source), detail: getMessage(error.cause) },
        error.cause
      )
    })
  }

  /** Notes the chosen box. The archive of an earlier box is removed, because it may not fit the new packages. */
  async #remember(name: string, release: Release, provider: string): Promise<void> {
    await writeFileAtomic(this.#choiceFile(release), name)
    if (await isForOtherProcessor(this.#host, name, provider)) throw environmentError('box-processor', {})
    const { archive } = await this.choose(release, provider)
    if (archive !== undefined) await rm(archive, { force: true })
  }

  /** Builds a box, and removes it when `use` has made its copy. */
  async #withBuilt(
    context: BuildContext,
    provider: BoxProvider,
    job: Job,
    use: (file: string) => Promise<void>
  ): Promise<void> {
    await this.#installTools(job)
    const file = await ensureBox(context, provider, job).catch((error: unknown) => {
      // The advice for an image does not fit, because root's Vagrant has its own boxes.
      if (!(error instanceof QuorateError && error.code === 'image-not-as-user')) throw error
      throw environmentError('box-not-as-user', { provider, release: context.target.release }, error)
    })
    await use(file)
    await rm(context.imagesFolder, { recursive: true, force: true })
  }

  /** Builds the box of the present recipe from the distribution's packages. @returns its name in Vagrant */
  async build(release: Release, provider: BoxProvider, job: Job): Promise<string> {
    const context = await this.#buildContext(release)
    const name = nameBuiltBox(await hashBox(context, provider))
    if ((await this.#known()).some((box) => box.name === name)) return name
    await this.#withBuilt(context, provider, job, (file) =>
      this.#add(['--name', name, '--provider', provider, file], job)
    )
    return name
  }

  /** Builds a box into a file, which others name with `--box`. */
  async export(release: Release, provider: BoxProvider, out: string, job: Job): Promise<void> {
    await this.#withBuilt(await this.#buildContext(release), provider, job, (file) => copyFile(file, out))
  }

  /** Installs the missing tools as root. @throws environment error `box-tools-missing` for other users */
  async #installTools(job: Job): Promise<void> {
    const missing = await listMissingForBox(this.#host)
    if (missing.length === 0) return
    if (this.#host.user !== 'root') throw environmentError('box-tools-missing', { packages: missing.join(' ') })
    await installPackages(this.#host, missing, job)
  }

  async #own(): Promise<readonly string[]> {
    return (await this.#known()).map(({ name }) => name).filter(isBoxName)
  }

  /** Lists the boxes that Quorate has added, and the archives. */
  async belongings(): Promise<readonly Belonging[]> {
    const archives = await readdir(this.#archives).catch(() => [])
    return [
      ...(await this.#own()).map((name): Belonging => ({ kind: 'image', name })),
      ...archives.map((name): Belonging => ({ kind: 'archive', name }))
    ]
  }

  /** Removes everything that `belongings` lists. A box from a catalogue stays, because other projects may use it. */
  async remove(): Promise<void> {
    const vagrant = await this.#vagrant()
    await removeUnusedMasters(new VBoxManage(this.#host))
    for (const name of await this.#own()) {
      await vagrant.call(['box', 'remove', '--all', '--force', name])
      await removeBoxCopies(name, this.#host.runProgram, getLibvirtUri(this.#host.environment))
    }
    await rm(this.#archives, { recursive: true, force: true })
    for (const release of releases) await rm(this.#choiceFile(release), { force: true })
  }
}
