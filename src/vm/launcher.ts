// Makes the virtual machine, keeps Quorate in it up to date, and runs commands there.

import { createHash } from 'node:crypto'
import { existsSync, globSync, statSync } from 'node:fs'
import { mkdir, mkdtemp, readdir, readFile, rm } from 'node:fs/promises'
import { availableParallelism, totalmem } from 'node:os'
import { basename, join } from 'node:path'
import * as z from 'zod'
import { environmentError, Interrupted } from '../errors.ts'
import { readJson, removeFile, writeJson } from '../lab/store/files.ts'
import type { Home } from '../lab/store/home.ts'
import { startInBackground } from '../process/background.ts'
import { commandLine, type ForegroundOptions, runInForeground } from '../process/foreground.ts'
import { runProgram } from '../process/run.ts'
import { rootFolder } from '../root.ts'
import { type Call, isAtLeast, type VmManager, type VmState } from './vm.ts'

/** The digests of the program and the course that were last copied into the machine. */
const copiedSchema = z.object({ program: z.string().optional(), course: z.string().optional() })

/** Changes when a file in one of the folders does. */
const stampOf = (...folders: readonly string[]): string => {
  const digest = createHash('sha256')
  for (const cwd of folders) {
    for (const name of globSync('**', { cwd }).sort()) {
      const { size, mtimeMs } = statSync(join(cwd, name))
      digest.update(`${cwd} ${name} ${size} ${mtimeMs}\n`)
    }
  }
  return digest.digest('hex').slice(0, 12)
}

/** The home of Quorate in the machine, for `sh`. */
const homeInside = '"$HOME/.local/share/quorate"'

const courseInside = '/srv/quorate-course'

export class Launcher {
  readonly manager: VmManager
  readonly #home: Home
  readonly #show: (call: string) => void

  /** @param show gets each call before it is made, so that a person can go on by hand */
  constructor(manager: VmManager, home: Home, show: (call: string) => void) {
    this.manager = manager
    this.#home = home
    this.#show = show
  }

  /** @returns its exit code */
  run([program, ...args]: Call, options: ForegroundOptions = {}): Promise<number> {
    const { from, to } = options
    const files = `${from ? ` < ${commandLine([from])}` : ''}${to ? ` > ${commandLine([to])}` : ''}`
    this.#show(`${commandLine([program, ...args])}${files}`)
    return runInForeground(program, args, { ...options, environment: { WSL_UTF8: '1' } })
  }

  /** @throws environment error `vm-call-failed` */
  async demand(call: Call, options: ForegroundOptions = {}): Promise<void> {
    const exitCode = await this.run(call, { isAside: true, ...options })
    if (exitCode === 130) throw new Interrupted()
    if (exitCode !== 0) throw environmentError('vm-call-failed', { call: commandLine(call) })
  }

  /** The version of Lima or WSL. @throws environment error `vm-manager-missing` */
  async requireManager(): Promise<string> {
    const { kind, leastVersion } = this.manager
    const version = await this.manager.version(runProgram)
    if (version !== undefined && isAtLeast(version, leastVersion)) return version
    throw environmentError('vm-manager-missing', { kind, leastVersion, version })
  }

  /** Without a call where Quorate has never made a machine. */
  async state(): Promise<VmState> {
    return existsSync(this.#home.vm) ? this.manager.state(runProgram) : 'absent'
  }

  async #inTemporaryFolder<T>(use: (folder: string) => Promise<T>): Promise<T> {
    await mkdir(this.#home.cache, { recursive: true, mode: 0o700 })
    const folder = await mkdtemp(join(this.#home.cache, 'vm-'))
    return use(folder).finally(() => rm(folder, { recursive: true, force: true }))
  }

  #send(as: 'root' | 'user', file: string, script: string): Promise<void> {
    return this.demand(this.manager.inside(as, ['sh', '-ec', script]), { from: file })
  }

  /** The output of a script that prints a file; undefined where it fails. */
  fetch(script: string, ...args: readonly string[]): Promise<Buffer | undefined> {
    return this.#inTemporaryFolder(async (folder) => {
      const to = join(folder, 'file')
      const exitCode = await this.run(this.manager.inside('user', ['sh', '-ec', script, 'sh', ...args]), { to })
      return exitCode === 0 ? readFile(to) : undefined
    })
  }

  /** A learner's values, progress and key. They go into a new machine, and come out of one that is removed. */
  get #progress(): readonly string[] {
    return [this.#home.learner, this.#home.journal, this.#home.key]
  }

  async #install(isFirst: boolean): Promise<void> {
    const { manager } = this
    if (isFirst) for (const call of manager.prepare) await this.demand(call)
    await this.#inTemporaryFolder(async (folder) => {
      await this.demand(['npm', 'pack', '--silent', '--ignore-scripts', '--pack-destination', folder, rootFolder])
      await this.#send('root', join(folder, (await readdir(folder))[0] ?? ''), 'cat >/root/quorate.tgz')
    })
    await this.#send('root', join(rootFolder, 'src', 'vm', 'lab-host.sh'), 'cat >/root/lab-host.sh')
    await this.demand(manager.inside('root', ['sh', '/root/lab-host.sh', '/root/quorate.tgz', ...manager.user]))
    for (const file of this.#progress.filter((one) => isFirst && existsSync(one))) {
      const path = `${homeInside}/${basename(file)}`
      await this.#send('user', file, `umask 077; mkdir -p ${homeInside}; [ -e ${path} ] || cat >${path}`)
    }
  }

  /** Creates, starts and updates the machine, as far as that is needed. It can be interrupted and repeated. */
  async ensure(known: VmState): Promise<void> {
    const { manager } = this
    let state = known
    if (state === 'absent') {
      await writeJson(this.#home.vm, {})
      if ((await this.state()) === 'absent')
        await this.demand(manager.create({ memoryBytes: totalmem(), processors: availableParallelism() }))
      state = await this.state()
      // WSL reports success where it has only installed itself.
      if (state === 'absent') throw environmentError('vm-not-made', {})
    }
    for (const call of manager.start(state)) await this.demand(call)
    const copied = await readJson(this.#home.vm, copiedSchema)
    const program = stampOf(join(rootFolder, 'dist'), join(rootFolder, 'labs'))
    if (copied?.program === program) return
    await this.#install(copied?.program === undefined)
    await writeJson(this.#home.vm, { ...copied, program })
  }

  /** Copies a course into the machine, unless it is there. @returns its folder there */
  async provideCourse(folder: string): Promise<string> {
    const [copied, course] = [await readJson(this.#home.vm, copiedSchema), stampOf(folder)]
    if (copied?.course === course) return courseInside
    await this.#inTemporaryFolder(async (aside) => {
      const file = join(aside, 'course.tar')
      await this.demand(['tar', '-cf', file, '--exclude', '.git', '--exclude', '._*', '-C', folder, '.'])
      await this.#send(
        'root',
        file,
        `rm -rf ${courseInside}; mkdir ${courseInside}; cd ${courseInside}; tar -x; chmod -R a+rX .`
      )
    })
    await writeJson(this.#home.vm, { ...copied, course })
    return courseInside
  }

  /** Runs a command in the machine, in this terminal. @returns its exit code */
  runInside(command: readonly string[]): Promise<number> {
    const { keepRunning } = this.manager
    if (keepRunning !== undefined) {
      const [file, ...args] = keepRunning
      this.#show(`${commandLine(keepRunning)} &`)
      startInBackground({ file, args, environment: process.env, log: join(this.#home.cache, 'vm-keeper.log') })
    }
    return this.run(this.manager.inside('user', command))
  }

  /** Removes the machine. @param keep gets each file of the learner's progress before that, with its path on this computer */
  async remove(state: VmState, keep: (file: string, content: Buffer) => Promise<void>): Promise<void> {
    for (const call of this.manager.start(state)) await this.demand(call)
    for (const file of this.#progress) {
      const content = await this.fetch(`[ ! -e ${homeInside}/"$1" ] || cat ${homeInside}/"$1"`, basename(file))
      if (content === undefined) throw environmentError('vm-progress-kept', { call: commandLine(this.manager.remove) })
      if (content.length > 0) await keep(file, content)
    }
    await this.demand(this.manager.remove)
    await removeFile(this.#home.vm)
  }
}
