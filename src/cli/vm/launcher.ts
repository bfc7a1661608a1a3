// The launcher makes the virtual machine, keeps Quorate in the machine up to date, and runs commands there.

import { existsSync } from 'node:fs'
import { mkdir, mkdtempDisposable, readdir, readFile, statfs, writeFile } from 'node:fs/promises'
import { availableParallelism, totalmem } from 'node:os'
import { join, posix } from 'node:path'
import * as z from 'zod'
import { hideLogins, passMirror } from '../../base/downloads.ts'
import { environmentError, Interrupted } from '../../base/errors.ts'
import { listPathFolders } from '../../base/own-process/invocation.ts'
import { startInBackground } from '../../base/programs/background.ts'
import { type ForegroundOptions, quoteCommand, runInForeground } from '../../base/programs/foreground.ts'
import { runProgram } from '../../base/programs/run.ts'
import { rootFolder } from '../../base/root.ts'
import { isAtLeast } from '../../base/version.ts'
import { builtInFolder } from '../../course/load/built-in.ts'
import { computeCourseDigest } from '../../course/load/loader.ts'
import { readCourseBytes } from '../../course/load/sources.ts'
import { readJson, removeFile, writeJson } from '../../progress/store/files.ts'
import type { Home } from '../../progress/store/home.ts'
import {
  buildProgressScript,
  decodeProgress,
  encodeProgress,
  type ProgressFiles,
  readProgressFiles
} from '../../progress/store/progress-files.ts'
import { copyPackage, stampFolders } from './package.ts'
import type { Call, VmManager, VmState } from './vm.ts'

/** This word for `sh` names the home of Quorate in the machine. */
const homeInside = '"$HOME/.local/share/quorate"'

/** This script takes the lines of `encodeProgress` in the machine. A file that is there already is newer. */
const takeProgress = `umask 077; mkdir -p ${homeInside}; cd ${homeInside}; while read -r name content; do [ ! -e "$name" ] || continue; mkdir -p "$(dirname "$name")"; echo "$content" | base64 -d >new; mv new "$name"; done`

/** This script lists the machine's registers, even of ended classes, because the learners' work is beside them. */
const printClasses = `find "$HOME" -path '*/class/class*.json' 2>/dev/null || true`

const printProgress = buildProgressScript(homeInside)

/** The file has the digests of the program and the course that were last copied into the machine. */
const copiedSchema = z.object({ program: z.string().optional(), course: z.string().optional() })

/** On Windows npm is a batch file, and cmd.exe would read the paths once more. So Node runs the script behind it. */
const npm = (): Call => {
  const folders = process.platform === 'win32' ? listPathFolders(process.env) : []
  const script = folders.map((folder) => join(folder, 'node_modules/npm/bin/npm-cli.js')).find(existsSync)
  return script === undefined ? ['npm'] : [process.execPath, script]
}

/** The limits are in GB. A new machine with the whole course takes `needed`. Below `low`, the disk may soon be full. */
const diskLimits = { needed: 12, low: 3 } as const

/** The machine fetches a newer Node through npm. A registry with a password is left out, because the call is shown. */
const registryAssignment = ({ npm_config_registry: url }: NodeJS.ProcessEnv): readonly string[] =>
  url && hideLogins(url) === url ? [`npm_config_registry=${url}`] : []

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
    const files = `${from ? ` < ${quoteCommand([from])}` : ''}${to ? ` > ${quoteCommand([to])}` : ''}`
    this.#show(`${quoteCommand([program, ...args])}${files}`)
    const environment = { WSL_UTF8: '1', ...this.manager.passProxy(process.env) }
    return runInForeground(program, args, { ...options, environment })
  }

  /** @throws the failure, by default environment error `vm-call-failed` */
  async demand(call: Call, options: ForegroundOptions = {}, failure?: Error): Promise<void> {
    const exitCode = await this.run(call, { isAside: true, ...options })
    if (exitCode === 130) throw new Interrupted()
    if (exitCode !== 0) throw failure ?? environmentError('vm-call-failed', { call: quoteCommand(call) })
  }

  /** The machine's disk is a sparse file, so the machine does not know how much room it really has. */
  async #disk(): Promise<{ readonly folder: string; readonly free: number }> {
    const folder = this.manager.diskFolder(process.env)
    const found = await statfs(folder).catch(() => undefined)
    return { folder, free: found ? Math.floor((found.bavail * found.bsize * 10) / 2 ** 30) / 10 : Infinity }
  }

  /** Returns the disk of this computer, if the disk is nearly full. */
  async lowDisk(): Promise<{ readonly folder: string; readonly free: number } | undefined> {
    const disk = await this.#disk()
    return disk.free < diskLimits.low ? disk : undefined
  }

  /**
   * Checks that this computer can get a machine.
   * @returns the version of Lima or WSL
   * @throws environment error `vm-memory-small`, `vm-manager-missing` or `vm-disk-small`
   */
  async requireComputer(): Promise<string> {
    const { kind, leastVersion, leastMemory } = this.manager
    // The firmware and the graphics keep a part of the memory for themselves.
    const memory = Math.ceil(totalmem() / 2 ** 30)
    if (memory < leastMemory) throw environmentError('vm-memory-small', { memory, needed: leastMemory })
    const version = await this.manager.version(runProgram)
    if (version === undefined || !isAtLeast(version, leastVersion))
      throw environmentError('vm-manager-missing', { kind, leastVersion, version, platform: process.platform })
    const disk = await this.#disk()
    if (disk.free < diskLimits.needed) throw environmentError('vm-disk-small', { ...disk, needed: diskLimits.needed })
    return version
  }

  /** No call is made if Quorate has never made a machine. @throws environment error `vm-manager-gone` */
  async state(): Promise<VmState> {
    if (!existsSync(this.#home.vm)) return 'absent'
    return this.manager.state(runProgram).catch(async (error: unknown) => {
      if ((await this.manager.version(runProgram)) !== undefined) throw error
      throw environmentError('vm-manager-gone', { kind: this.manager.kind, file: this.#home.vm })
    })
  }

  async #inTemporaryFolder<T>(use: (folder: string) => Promise<T>): Promise<T> {
    await mkdir(this.#home.cache, { recursive: true, mode: 0o700 })
    await using folder = await mkdtempDisposable(join(this.#home.cache, 'vm-'))
    return await use(folder.path)
  }

  #send(as: 'root' | 'user', file: string, script: string): Promise<void> {
    return this.demand(this.manager.inside(as, ['sh', '-ec', script]), { from: file })
  }

  /** Copies a file into the folder in which commands run. Only the user can read it. */
  put(file: string, name: string): Promise<void> {
    return this.#send('user', file, `umask 077; cat >${name}`)
  }

  /** Returns the output of a script that prints a file, or undefined if the script fails. */
  fetch(script: string, ...args: readonly string[]): Promise<Buffer | undefined> {
    return this.#inTemporaryFolder(async (folder) => {
      const to = join(folder, 'file')
      const exitCode = await this.run(this.manager.inside('user', ['sh', '-ec', script, 'sh', ...args]), { to })
      return exitCode === 0 ? readFile(to) : undefined
    })
  }

  async #install(isFirst: boolean): Promise<void> {
    const { manager } = this
    if (isFirst) for (const call of manager.prepare) await this.demand(call)
    await this.#inTemporaryFolder(async (folder) => {
      const [copy, progress] = [join(folder, 'package'), join(folder, 'progress')]
      copyPackage(copy)
      await this.demand([...npm(), 'pack', '--silent', '--ignore-scripts', '--pack-destination', folder, copy])
      const packed = (await readdir(folder)).find((name) => name.endsWith('.tgz')) ?? ''
      await this.#send('root', join(folder, packed), 'cat >/root/quorate.tgz')
      await this.#send('root', join(rootFolder, 'src/cli/vm/lab-host.sh'), 'cat >/root/lab-host.sh')
      const env = ['env', ...passMirror(process.env), ...registryAssignment(process.env)]
      await this.demand(
        manager.inside('root', [...env, 'sh', '/root/lab-host.sh', '/root/quorate.tgz', ...manager.user])
      )
      const lines = isFirst ? encodeProgress(await readProgressFiles(this.#home)) : ''
      if (lines === '') return
      await writeFile(progress, lines)
      await this.#send('user', progress, takeProgress)
    })
  }

  /** Creates the machine, or takes over a machine of that name, which a person may have made by hand. */
  async #create(): Promise<VmState> {
    const { manager } = this
    if ((await manager.state(runProgram)) === 'absent') {
      const call = manager.create({ memoryBytes: totalmem(), processors: availableParallelism() })
      await this.demand(call, {}, environmentError('vm-not-created', { kind: manager.kind, call: quoteCommand(call) }))
    }
    const state = await manager.state(runProgram)
    // WSL also reports success if it has only installed itself.
    if (state === 'absent') throw environmentError('vm-not-made', {})
    await writeJson(this.#home.vm, {})
    return state
  }

  /** Starts a machine that exists. */
  async start(state: VmState): Promise<void> {
    for (const call of this.manager.start(state)) await this.demand(call)
  }

  /** Tests whether Quorate was installed in the machine, with its user. */
  async isInstalled(): Promise<boolean> {
    return (await readJson(this.#home.vm, copiedSchema))?.program !== undefined
  }

  /** Creates, starts and updates the machine, as far as needed. The call can be interrupted and repeated. */
  async ensure(known: VmState): Promise<void> {
    const state = known === 'absent' ? await this.#create() : known
    await this.start(state)
    const copied = await readJson(this.#home.vm, copiedSchema)
    const program = stampFolders(join(rootFolder, 'dist'), join(rootFolder, 'labs'))
    if (copied?.program === program) return
    await this.#install(copied?.program === undefined)
    await writeJson(this.#home.vm, { ...copied, program })
  }

  /** Copies a course into the machine, unless it is there. @returns its folder there */
  async provideCourse(folder: string): Promise<string> {
    const { base, labs } = await readCourseBytes(folder)
    // The one file of a course may lie among others that must stay on this computer.
    const course =
      base === undefined
        ? stampFolders(folder)
        : `${await computeCourseDigest(folder)} ${stampFolders(builtInFolder, join(folder, 'drills'), ...labs.map(({ path }) => path))}`
    const copied = await readJson(this.#home.vm, copiedSchema)
    if (copied?.course === course) return courseInside
    await this.#inTemporaryFolder(async (aside) => {
      const file = join(aside, 'course.tar')
      const copy = join(aside, 'course')
      await (await import('../../course/load/copy.ts')).copyCourse(folder, copy)
      // The tar of Git for Windows would take the C: of a file's name for another host.
      await this.demand(['tar', '-cf', '-', '-C', copy, '.'], { to: file })
      // Apple's tar adds an entry `._NAME` for each file with extended attributes.
      await this.#send(
        'root',
        file,
        `rm -rf ${courseInside}; mkdir ${courseInside}; cd ${courseInside}; tar -x --exclude='._*'; chmod -R a+rX .`
      )
    })
    await writeJson(this.#home.vm, { ...copied, course })
    return courseInside
  }

  /** Runs a command in the machine, in this terminal. @returns its exit code */
  runInside(command: readonly string[], as: 'root' | 'user' = 'user'): Promise<number> {
    const keepRunning = this.manager.keepRunning?.(process.env)
    if (keepRunning !== undefined) {
      const [file, ...args] = keepRunning
      this.#show(`${quoteCommand(keepRunning)} &`)
      startInBackground({ file, args, environment: process.env, log: join(this.#home.cache, 'vm-keeper.log') })
    }
    return this.run(this.manager.inside(as, command))
  }

  /** @throws environment error `vm-progress-kept` */
  async #fetchBeforeRemoval(script: string): Promise<string> {
    const printed = await this.fetch(script)
    if (printed === undefined) throw environmentError('vm-progress-kept', { call: quoteCommand(this.manager.remove) })
    return printed.toString()
  }

  /** Starts the machine to look into it. @throws environment error `vm-holds-class` */
  async requireNoClass(state: VmState): Promise<void> {
    await this.start(state)
    const [registerFile] = (await this.#fetchBeforeRemoval(printClasses)).split('\n')
    if (registerFile)
      throw environmentError('vm-holds-class', { kind: this.manager.kind, folder: posix.dirname(registerFile) })
  }

  /** Removes the running machine, after `keep` has stored its progress. */
  async remove(keep: (files: ProgressFiles) => Promise<void>): Promise<void> {
    await keep(decodeProgress(await this.#fetchBeforeRemoval(printProgress)))
    await this.demand(this.manager.remove)
    await removeFile(this.#home.vm)
  }
}
