// A learner's whole way on virtual machines, for each provider.

import { spawn } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { execa } from 'execa'
import { expect, it, vi } from 'vitest'
import { listSolutionScripts } from '../../../src/course/scripts.ts'
import { fillPlaceholders } from '../../../src/course/variables.ts'
import type { BoxProvider } from '../../../src/engines/vagrant/providers.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { openStudy, requireCourseLab } from '../../../src/progress/study/study.ts'
import { extendTimeLimits } from '../../../src/testbed/inspect/slow-machine.ts'
import { debianCache } from '../../support/debian.ts'
import { program } from '../../support/program.ts'

/** Where the learner works. */
export interface Computer {
  readonly provider: BoxProvider
  readonly prefix: string
  /** A folder for the home and the submission. */
  readonly folder: string
  /** The words before each command. */
  readonly enter: readonly string[]
  /** Shell scripts that ask the provider. */
  readonly scripts: {
    /** Prints the names of the running machines. */
    readonly running: string
    /** Prints all that a lab has made. */
    readonly belongings: string
    /** Prints the bytes of each folder or file with disks. */
    readonly bytes: string
    /** Waits for a service that ends after its last machine, and that then has to read its files again. */
    readonly awaitService: string
  }
}

/** The slowest machines are a hundred times slower than the fastest. */
const patiently = { timeout: 30 * 60_000, interval: 1000 }

export const report = (line: string): void => void process.stdout.write(`${line}\n`)

/** Builds a box as an instructor does. `.cache/debian` keeps the box for the next run. */
const provideBox = async (provider: BoxProvider): Promise<string> => {
  const file = join(debianCache, `${provider}.box`)
  const inCache = execa({ env: { QUORATE_HOME: join(debianCache, 'box-home') } })
  if (!existsSync(file)) await inCache`${process.execPath} ${program} box build --provider ${provider} --out ${file}`
  return file
}

export class Learner {
  readonly computer: Computer

  constructor(computer: Computer) {
    this.computer = computer
  }

  get home(): string {
    return join(this.computer.folder, 'home')
  }

  /** The arguments of `env` that run the program. */
  command(args: readonly string[]): readonly string[] {
    const { enter, provider } = this.computer
    const variables = [`QUORATE_HOME=${this.home}`, `VAGRANT_DEFAULT_PROVIDER=${provider}`, 'NO_COLOR=1']
    return [...enter, 'env', ...variables, process.execPath, program, '--engine', 'vagrant', '--yes', ...args]
  }

  async ask(name: keyof Computer['scripts']): Promise<string> {
    return (await execa('env', [...this.computer.enter, 'sh', '-c', this.computer.scripts[name]])).stdout
  }

  /** Runs the program, and reports its time and the disk that the lab then takes. @returns both its outputs */
  async run(args: readonly string[], exitCode = 0): Promise<string> {
    const ran = await execa('env', this.command(args), { reject: false, all: true })
    const bytes = (await this.ask('bytes')).split('\n').reduce((sum, line) => sum + (Number.parseInt(line, 10) || 0), 0)
    const name = args.join(' ').replace(/ -- .*/s, '')
    report(`quorate ${name}: ${(ran.durationMs / 1000).toFixed(0)} s, ${(bytes / 1024 ** 3).toFixed(1)} GiB`)
    expect(ran.exitCode, ran.all).toBe(exitCode)
    return ran.all
  }

  onAll(script: string): Promise<string> {
    return this.run(['exec', 'all', '--', 'bash', '-c', script])
  }

  /** Types what the reference solution of a lab has, with the values of the open workspace. @param tasks by default, all */
  async build(lab: string, tasks?: readonly string[], edit = (script: string): string => script): Promise<void> {
    const { course, values } = await openStudy(locateHome({ QUORATE_HOME: this.home }), 'labs')
    for (const { task, file } of await listSolutionScripts(requireCourseLab(course, lab)))
      if (tasks?.includes(task) ?? true)
        await this.onAll(extendTimeLimits(edit(fillPlaceholders(readFileSync(file, 'utf8'), values)), 30))
  }
}

/** @param beforeDestroy adds the tests that only this provider has */
export const walkTheWay = (learnerNow: () => Learner, beforeDestroy = (): void => undefined): void => {
  const run = (...args: readonly string[]): Promise<string> => learnerNow().run(args)

  it('finishes the last controller, although the first `up` was killed during its boot', async () => {
    const learner = learnerNow()
    const { provider, prefix } = learner.computer
    const up = ['up', '--prefix', prefix, '--box', await provideBox(provider)]
    const began = performance.now()
    const first = spawn('env', learner.command(up), { detached: true, stdio: ['ignore', 'inherit', 'inherit'] })
    const hasBegun = async () => first.exitCode !== null || (await learner.ask('running')).includes('controller3')
    await expect.poll(hasBegun, patiently).toBe(true)
    expect(first.exitCode).toBeNull()
    const group = -(first.pid as number)
    process.kill(group, 'SIGKILL')
    await vi.waitFor(() => expect(() => process.kill(group, 0)).toThrow(), patiently)
    report(`quorate up, until it is killed: ${((performance.now() - began) / 1000).toFixed(0)} s`)
    await run('up')
    expect(await run('exec', 'controller1', '--', 'ssh', 'controller3', 'hostname', '-I')).toContain(`${prefix}.1.13`)
  })

  it('copies no packages from a box that has them', () => {
    expect(existsSync(join(locateHome({ QUORATE_HOME: learnerNow().home }).cache, 'archives'))).toBe(false)
  })

  it('finds memcached undone, and done when the learner has built it', async () => {
    await learnerNow().run(['check', 'memcached'], 1)
    await learnerNow().build('memcached')
    await run('check', 'memcached')
  })

  it('goes back to a snapshot, with the memory of the machines', async () => {
    await learnerNow().onAll('touch /root/saved /run/saved')
    await run('snapshot', 'save', 'mine')
    await learnerNow().onAll('rm /root/saved /run/saved; systemctl stop memcached')
    await run('snapshot', 'restore', 'mine')
    await learnerNow().onAll('test -e /root/saved -a -e /run/saved && touch /root/homework')
  })

  it('keeps the homework and a paused challenge apart, and passes the challenge', async () => {
    const learner = learnerNow()
    await run('challenge', 'memcached')
    await learner.onAll('test ! -e /root/homework && touch /root/challenge')
    await run('challenge', 'end')
    await learner.onAll('test -e /root/homework -a ! -e /root/challenge')
    await run('challenge', 'memcached')
    await learner.onAll('test -e /root/challenge')
    await learner.build('memcached')
    expect(await run('check', '--experiments')).toContain(': passed on')
    await run('challenge', 'end')
  })

  it('hands in all points of the checks', async () => {
    const file = join(learnerNow().computer.folder, 's1.quorate')
    report(await run('submit', 'memcached', '--student', 's1', '--out', file))
    const { stdout } = await execa('env', learnerNow().command(['--json', 'regrade', file]), { reject: false })
    expect(stdout).toContain('"outcome":"pass"')
    expect(stdout).not.toMatch(/"outcome":"(?:fail|error|blocked)"/)
  })

  it('has the homework again after `down` and `up`', async () => {
    await run('down')
    await learnerNow().ask('awaitService')
    await run('up')
    await learnerNow().onAll('test -e /root/homework')
    await run('check', 'memcached')
  })

  it('boots from the disk of a snapshot that has lost its memory while its workspace was parked', async () => {
    await run('snapshot', 'restore', 'mine')
    await learnerNow().onAll('test -e /root/saved -a ! -e /run/saved -a ! -e /root/homework')
    await run('check', 'memcached')
  })

  beforeDestroy()

  it('leaves nothing after `destroy`', async () => {
    await run('destroy')
    expect(await learnerNow().ask('belongings')).toBe('')
  })
}
