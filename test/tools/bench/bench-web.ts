// `quorate class web`: the echo of a key against ssh, and the cost of open terminals.

import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'
import { getWebFiles, hashSecret, readLogins } from '../../../src/class/web/logins.ts'
import { writeJson } from '../../../src/progress/store/files.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { allowSeats, listenOnLoopback, newInstructor, newToken } from '../../class/instructor.ts'
import { clientOf, findFreePort } from '../../class/web/client.ts'
import { type BenchRow, percentile, timed } from './measure.ts'

const start = async () => {
  await allowSeats(2)
  const stopListening = await listenOnLoopback()
  const instructor = await newInstructor('bench-web')
  const small = ['--memory', '0.2', '--disk', '0.2', '--first-port', '22351']
  await instructor.succeed('class', 'create', 'ada', 'bob', '--desks-only', ...small, '--server', await newToken())
  await instructor.succeed('class', 'open')
  const port = await findFreePort()
  const web = instructor.start('class', 'web', '--listen', String(port))
  await once(web.child.stdout ?? web.child, 'data')
  const client = clientOf(`https://127.0.0.1:${port}`)
  /** Opens the shell of a desk. The terminal UI has a row of its own for its echo. */
  const openShell = async (student: string) => {
    const terminal = await client.openTerminal(
      await client.logIn((await instructor.json('class', 'link', student)).links[0].link)
    )
    for (; !/desk:~/.test(terminal.output); await setTimeout(2000)) terminal.type('\u0003')
    return terminal
  }
  const end = async (): Promise<void> => {
    web.child.kill('SIGINT')
    await instructor.remove().then(stopListening)
  }
  return { instructor, client, openShell, pid: web.child.pid, end }
}

let started: ReturnType<typeof start> | undefined
const server = () => {
  started ??= start()
  return started
}

export const endWeb = async (): Promise<unknown> => (await started)?.end()

/** The 95th percentile of 300 keys. */
const measureEcho = async (type: (key: string) => void, nextOutput: () => Promise<unknown>): Promise<number> => {
  const times: number[] = []
  for (let count = 0; count < 300; count += 1) {
    await setTimeout(20)
    const press = timed(() => {
      type(count % 2 === 0 ? 'x' : '\u007f')
      return nextOutput()
    })
    times.push(await press())
  }
  return percentile(times, 0.95)
}

let overSsh = Number.NaN

const echoOverSsh = async (): Promise<number> => {
  const desk = await (await server()).instructor.deskOf('ada')
  await desk.logIn(async ({ type, see, nextOutput }) => {
    await see('desk:')
    overSsh = await measureEcho(type, nextOutput)
  })
  return overSsh
}

const echoOverWeb = (isFlooded: boolean) => async (): Promise<number> => {
  const { openShell } = await server()
  const neighbour = isFlooded ? await openShell('bob') : undefined
  neighbour?.type('timeout 30 yes\r')
  const { type, socket } = await openShell('ada')
  const time = await measureEcho(type, () => once(socket, 'message'))
  neighbour?.type('\u0003')
  return time - overSsh
}

const terminals: unknown[] = []

/**
 * Each terminal has its own link, WebSocket and ssh connection. So many desks do not fit on one small machine, so all lead to two
 * desks, where a plain `cat` replaces the session. That changes nothing for the web server.
 */
const openTerminals = async (count: number): Promise<void> => {
  const { instructor, client } = await server()
  const home = locateHome(instructor.environment)
  const logins = await readLogins(home)
  const secrets = Array.from({ length: count - terminals.length }, () => randomBytes(32).toString('base64url'))
  if (secrets.length === 0) return
  for (const student of terminals.length === 0 ? ['ada', 'bob'] : []) {
    const plain = [
      // systemd allows a unit only a part of the desk's processes.
      'for unit in ssh.service user-0.slice; do systemctl set-property --runtime $unit TasksMax=infinity; done',
      "echo 'ForceCommand echo ready; exec cat' >/etc/ssh/sshd_config.d/bench.conf",
      'systemctl try-restart ssh'
    ].join('; ')
    await (await instructor.deskOf(student))(plain)
  }
  const more = secrets.map((secret, index) => ({ ...logins[index % 2], link: hashSecret(secret) }))
  await writeJson(getWebFiles(home).logins, [...logins, ...more])
  for (const secret of secrets) {
    let cookie = ''
    for (; cookie === ''; await setTimeout(cookie === '' ? 300 : 0))
      cookie = await client.logIn(`https://class/#${secret}`)
    const terminal = await client.openTerminal(cookie)
    while (!terminal.output.includes('ready'))
      await once(terminal.socket, 'message', { signal: AbortSignal.timeout(30_000) })
    terminals.push(terminal)
  }
}

const readProc = async (name: string): Promise<string> => readFileSync(`/proc/${(await server()).pid}/${name}`, 'utf8')

/** Milliseconds in each second, over two heartbeats. */
const measureLoad = async (): Promise<number> => {
  const readTime = async (): Promise<number> => {
    const [user, system] = (await readProc('stat')).replace(/.*\) /s, '').split(' ').slice(11, 13)
    return 10 * (Number(user) + Number(system))
  }
  const before = await readTime()
  await setTimeout(30_000)
  return ((await readTime()) - before) / 30
}

const measureMemory = async (): Promise<number> => Number(/VmRSS:\s+(\d+)/.exec(await readProc('status'))?.[1]) / 1000

const row = (what: string, more: Pick<BenchRow, 'run' | 'budget'> & Partial<BenchRow>): BenchRow => ({
  what: `web: ${what}`,
  unit: 'ms',
  runs: 1,
  isLong: true,
  isOnlyByName: true,
  needsLab: false,
  before: server,
  ...more
})

/** The rows depend on each other in this order. */
export const webRows: readonly BenchRow[] = [
  row('echo of a key over ssh, 95th percentile', { run: echoOverSsh, budget: undefined }),
  row('so much slower over the WebSocket', { run: echoOverWeb(false), budget: 20 }),
  row('the same while another desk floods its terminal', { run: echoOverWeb(true), budget: 20 }),
  ...[30, 300].flatMap((count) => {
    const prepare = () => openTerminals(count)
    return [
      row(`${count} idle terminals, processor use each second`, {
        prepare,
        run: measureLoad,
        budget: count === 30 ? 100 : undefined
      }),
      row(`${count} idle terminals, memory`, {
        prepare,
        run: measureMemory,
        unit: 'MB',
        budget: count === 30 ? 150 : undefined
      })
    ]
  })
]
