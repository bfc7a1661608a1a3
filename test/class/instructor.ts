// An instructor with a home and a small course, and learners who log in to their desks.

import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { parse } from 'csv-parse/sync'
import { runProgram } from '../../src/base/programs/run.ts'
import { rootFolder } from '../../src/base/root.ts'
import { examService, nameClassProject, nameSeatParts } from '../../src/class/names.ts'
import { controllersPerSeat } from '../../src/class/servers/kernel.ts'
import { requireClass } from '../../src/class/store.ts'
import { createHost } from '../../src/engines/host.ts'
import { chooseDaemonKind } from '../../src/engines/lxd/daemon.ts'
import { findLimits, raiseLimits } from '../../src/engines/lxd/kernel-limits.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { sharedImages } from '../support/debian.ts'
import { begin, type Ran } from '../support/program.ts'

const kind = await chooseDaemonKind(createHost(runProgram))

/** Runs the engine's own client. */
export const lxc = async (args: readonly string[], environment: NodeJS.ProcessEnv = {}): Promise<string> => {
  const running = promisify(execFile)(kind === 'lxd' ? 'lxc' : 'incus', args, {
    env: { ...process.env, ...environment }
  })
  running.child.stdin?.end()
  return (await running).stdout.trim()
}

export const newToken = async (environment: NodeJS.ProcessEnv = {}, name = 'quorate-test'): Promise<string> =>
  lxc(['config', 'trust', 'add', '--quiet', ...(kind === 'lxd' ? ['--name'] : []), name], environment)

/** Raises the limits of this kernel where they are too low for so many seats, as `class create` would ask for. */
export const allowSeats = async (seats: number): Promise<void> => {
  const host = createHost(runProgram)
  await raiseLimits(host, await findLimits(host, () => seats * controllersPerSeat))
}

/** Lets the engine of this machine answer over HTTPS, on the loopback address. @returns what puts that back */
export const listenOnLoopback = async (): Promise<() => Promise<unknown>> => {
  if ((await lxc(['config', 'get', 'core.https_address'])) !== '') return async () => undefined
  await lxc(['config', 'set', 'core.https_address=127.0.0.1:18444'])
  return () => lxc(['config', 'unset', 'core.https_address'])
}

interface Login {
  readonly type: (text: string) => void
  readonly see: (text: string) => Promise<void>
  readonly nextOutput: () => Promise<unknown>
}

const demand = (ran: Ran): Ran => {
  if (ran.code !== 0) throw new Error(`exit code ${ran.code}: ${ran.stdout}${ran.stderr}`)
  return ran
}

/** @param isSmall a course of two labs, `first` and `second`, in each of which memcached has to run; or what writes another */
export const newInstructor = async (name: string, isSmall: boolean | ((folder: string) => void) = true) => {
  const folder = join(rootFolder, '.cache', name)
  const course = isSmall ? join(folder, 'course') : join(rootFolder, 'labs')
  const environment = { QUORATE_HOME: join(folder, 'home') }
  const start = (...args: readonly string[]) => begin(['--course', course, ...args], environment)
  const run = (...args: readonly string[]): Promise<Ran> => start(...args).done
  const remove = async (): Promise<void> => {
    if (existsSync(join(environment.QUORATE_HOME, 'class', 'class.json')))
      await run('class', 'remove', '--yes', '--forget')
    rmSync(join(environment.QUORATE_HOME, 'class'), { recursive: true, force: true })
  }
  await remove()
  for (const old of ['course', 'submissions']) rmSync(join(folder, old), { recursive: true, force: true })
  // Building the image and fetching the packages take minutes, and give the same files for each instructor.
  const cache = locateHome(environment).cache
  mkdirSync(cache, { recursive: true })
  for (const [shared, own] of [
    [sharedImages, 'images'],
    [join(rootFolder, '.cache', 'class-packages'), 'packages']
  ] as const) {
    mkdirSync(shared, { recursive: true })
    rmSync(join(cache, own), { recursive: true, force: true })
    symlinkSync(shared, join(cache, own))
  }
  if (typeof isSmall === 'function') isSmall(course)
  for (const lab of isSmall === true ? ['first', 'second'] : [])
    demand(await begin(['lint', course, '--new', lab], environment).done)
  const askPassword = join(folder, 'password.sh')
  writeFileSync(askPassword, '#!/bin/sh\necho "$PASSWORD"\n', { mode: 0o755 })

  /** Logs in with what the instructor hands out. */
  const deskOf = async (student: string) => {
    const file = join(folder, 'logins.csv')
    demand(await run('class', 'list', '--out', file))
    const rows: Record<string, string>[] = parse(readFileSync(file), { bom: true, columns: true })
    const { ssh = '', password } = rows.find((row) => row['student'] === student) ?? {}
    const options = ['StrictHostKeyChecking=no', 'UserKnownHostsFile=/dev/null', 'LogLevel=error'].flatMap((one) => [
      '-o',
      one
    ])
    const env = { ...process.env, SSH_ASKPASS: askPassword, SSH_ASKPASS_REQUIRE: 'force', PASSWORD: password }
    const words = [...options, ...ssh.split(' ').slice(1)]
    const runScript = (script: string, more: readonly string[] = []): Promise<Ran> =>
      new Promise((resolve) => {
        execFile('ssh', [...more, ...words, script], { env }, (error, stdout, stderr) =>
          resolve({ code: error === null ? 0 : Number(error.code), stdout, stderr })
        ).stdin?.end()
      })
    /** Logs in with a terminal, and ends as a lost connection does. */
    const logIn = async (use: (login: Login) => Promise<unknown>): Promise<void> => {
      const child = spawn('ssh', ['-tt', ...words], { env: { ...env, TERM: 'xterm-256color' } })
      let output = ''
      child.stdout.on('data', (chunk) => {
        output += chunk
      })
      const see = async (text: string): Promise<void> => {
        const signal = AbortSignal.timeout(120_000)
        while (!output.includes(text)) await once(child.stdout, 'data', { signal })
      }
      const type = (text: string): void => void child.stdin.write(text)
      await use({ type, see, nextOutput: () => once(child.stdout, 'data') }).finally(() => child.kill('SIGKILL'))
    }
    return Object.assign(runScript, { logIn })
  }

  /** Runs a script on the desk of a learner's exam with the rights of the instructor, because no login can run scripts there. */
  const onExamDesk = async (student: string, script: string, engine: NodeJS.ProcessEnv = {}): Promise<string> => {
    const { id, learners } = await requireClass(locateHome(environment))
    const seat = learners.find((learner) => learner.student === student)?.seat
    if (seat?.exam === undefined || seat.parked) throw new Error(`${student} is not at the seat of an exam`)
    const checked = `systemctl is-enabled --quiet ${examService}; ${script}`
    return lxc(
      ['exec', '--project', nameClassProject(id), nameSeatParts(seat.id).desk, '--', 'sh', '-ec', checked],
      engine
    )
  }
  return {
    onExamDesk,
    folder,
    course,
    environment,
    start,
    /** @param how from `crashAt` */
    crash: (how: NodeJS.ProcessEnv, ...args: readonly string[]) =>
      begin(['--course', course, ...args], { ...environment, ...how }),
    run,
    remove,
    deskOf,
    succeed: async (...args: readonly string[]) => demand(await run(...args)),
    json: async (...args: readonly string[]) => JSON.parse((await run('--json', ...args)).stdout)
  }
}

export type Instructor = Awaited<ReturnType<typeof newInstructor>>
export type Desk = Awaited<ReturnType<Instructor['deskOf']>>

/** A learner's command for the lab `first`. */
export const installMemcached =
  "quorate exec all -- sh -c 'apt-get update -qq; DEBIAN_FRONTEND=noninteractive apt-get install -y -qq memcached' >/dev/null"
