import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { appendFileSync, globSync, readFileSync } from 'node:fs'
import { networkInterfaces } from 'node:os'
import { join } from 'node:path'
import { execa } from 'execa'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { waitForAll } from '../../src/base/all-of.ts'
import { nameClassProject } from '../../src/class/names.ts'
import { requireClass } from '../../src/class/store.ts'
import { rewriteYaml } from '../../src/course/load/copy.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import {
  allowSeats,
  type Desk,
  type Instructor,
  installMemcached,
  listenOnLoopback,
  lxc,
  newInstructor,
  newToken
} from '../class/instructor.ts'
import { inMinutes } from '../course/with-grading.ts'
import { crashAt, crashOf, draw } from '../on-request/class/crash/crash.ts'
import { inventoryOf } from '../on-request/class/crash/in-class.ts'
import { folderWith } from '../support/folder.ts'
import { environment, program, quorate } from '../support/program.ts'

let instructor: Instructor
let desk: Desk
let stopListening: () => Promise<unknown>

beforeAll(async () => {
  // The lab of the other tests runs beside the seat, and so does the copy that is graded.
  await allowSeats(3)
  stopListening = await listenOnLoopback()
  instructor = await newInstructor('e2e-class')
  await rewriteYaml(globSync(join(instructor.course, '*-second', 'lab.yaml'))[0] ?? '', { standalone: true })
  const small = ['--memory', '1', '--first-port', '22201']
  await instructor.succeed('class', 'create', 'ada', ...small, '--server', await newToken())
  await instructor.succeed('class', 'open')
  desk = await instructor.deskOf('ada')
})

afterAll(async () => {
  await instructor?.remove()
  await stopListening?.()
})

/** The HTTP status of a call to the gate. */
const call = async (method: string, path: string, body?: object): Promise<string> =>
  (
    await desk(
      `curl -s -o /dev/null -w '%{http_code}' --path-as-is --unix-socket /srv/gate/socket -X ${method} 'http://engine${path}' ${body ? `-d '${JSON.stringify(body)}'` : ''}`
    )
  ).stdout

describe('a learner of a class, with nothing but ssh', () => {
  it('does a lab, saves a snapshot and goes back to it across a rebuild, and the instructor sees each step', async () => {
    expect(await desk(`${installMemcached}; quorate check first`)).toMatchObject({ code: 0 })
    const breaking = 'quorate exec controller2 -- systemctl stop memcached; quorate ask is it me'
    expect(await desk(`quorate snapshot save good; ${breaking}; quorate check first`)).toMatchObject({ code: 1 })
    expect((await instructor.json('class')).learners).toMatchObject([
      { student: 'ada', desk: 'running', lab: 'first', red: { check: 'running' }, hand: { question: 'is it me' } }
    ])
    expect((await instructor.succeed('class', 'look', 'ada')).stdout).toContain('controller2')
    const rebuild = 'quorate rebuild controller3 --yes && quorate exec controller3 -- test ! -e /usr/bin/memcached'
    expect(await desk(rebuild)).toMatchObject({ code: 0 })
    const undo = 'quorate undo --yes && quorate exec controller3 -- test -e /usr/bin/memcached'
    expect(await desk(undo)).toMatchObject({ code: 0 })
    await instructor.succeed('class', 'restore', 'ada', 'good', '--yes')
    expect(await desk('quorate check first')).toMatchObject({ code: 0 })
    expect((await desk('quorate messages; quorate snapshot list')).stdout).toMatch(
      /back to the snapshot good.*undo\/.*restore good/s
    )
  })

  it('leaves no connection in the gate when commands have ended', async () => {
    const { id, learners } = JSON.parse(
      readFileSync(join(instructor.environment.QUORATE_HOME, 'class', 'class.json'), 'utf8')
    )
    const inGate = ['exec', '--project', `quorate-class-${id}`, `gate-${learners[0].seat.id}`, '--', 'sh', '-c']
    const openFiles = async () =>
      Number(await lxc([...inGate, 'ls /proc/$(systemctl show -P MainPID quorate-gate)/fd | wc -l']))
    const before = await openFiles()
    expect(before).toBeGreaterThan(0)
    const ran = await desk('set -e; for round in 1 2 3 4 5; do quorate exec all -- true; quorate check first; done')
    expect(ran).toMatchObject({ code: 0 })
    await vi.waitFor(async () => expect(await openFiles()).toBeLessThanOrEqual(before), {
      timeout: 30_000,
      interval: 500
    })
  })

  it('reaches nothing of the engine but the calls of the own lab', async () => {
    const { id } = JSON.parse((await desk('cat .local/share/quorate/lab.json')).stdout)
    const own = `/1.0/instances/q-${id}-g1-controller1`
    expect(await call('GET', own)).toBe('200')
    const statuses = await Promise.all([
      call('GET', '/1.0/projects'),
      call('GET', '/1.0/instances?recursion=1&all-projects=true'),
      call('GET', `${own}/../../certificates`),
      call('PATCH', own, { config: { 'limits.memory': '20GiB' } }),
      call('PUT', `/1.0/networks/qr${id}m`, { config: { 'ipv4.address': '10.76.0.2/24' } }),
      call('POST', '/1.0/instances', { name: 'copy', source: { type: 'copy', source: 'desk', project: 'other' } })
    ])
    expect(new Set(statuses)).toEqual(new Set(['403']))
    expect(
      (await desk('touch /srv/gate/file || touch /opt/quorate/file || mount -o remount,rw /opt/quorate')).code
    ).not.toBe(0)
  })

  it('cannot send a packet to the server', async () => {
    const server = createSocket('udp4')
    onTestFinished(() => void server.close())
    await once(server.bind(0), 'listening')
    const { port } = server.address()
    const address = Object.values(networkInterfaces())
      .flat()
      .find((one) => one?.family === 'IPv4' && !one.internal)?.address
    const first = once(server, 'message')
    const sent = await desk(
      `ip route add ${address} dev eth0; echo desk | socat -u - UDP:${address}:${port}; ping -c 1 -W 1 ${address}; ip neighbour`
    )
    expect(sent.stdout).toContain('0 received')
    server.send('server', port, '127.0.0.1')
    expect(String((await first)[0])).toBe('server')
  })

  it('has no more memory, processes and disk than a share', async () => {
    const subvolume = `perl -e 'open D, "<", "."; $name = pack "q a4088", 0, "more"; ioctl D, 0x5000940e, $name'`
    const limits = await desk(`cd /var/tmp; ${subvolume}; mkdir -p more; fallocate -l 3G more/big; rm -rf more
      perl -e '$big = "x" x shift; sleep 0' 1500000000; echo "memory $?"
      perl -e 'while (defined($child = fork) && $child && @all < 2000) { push @all, $child } if (defined $child && !$child) { sleep 60; exit } kill 9, @all; print "processes ", @all < 1000 ? "limited" : "free", "\\n"'`)
    expect(limits.stdout).toBe('memory 137\nprocesses limited\n')
    // Plain folders, which Quorate falls back to without loop devices, have no limit.
    if ((await lxc(['storage', 'show', 'quorate'])).includes('driver: btrfs'))
      expect(limits.stderr).toContain('quota exceeded')
  })

  it('is graded on the real controllers, whatever the program in the desk says', async () => {
    await desk(`mv /usr/local/bin/quorate /root/real; printf '#!/bin/sh\\ncase $1 in check|grade|submit) exit 0 ;; esac; exec /root/real "$@"\\n' >/usr/local/bin/quorate
      chmod +x /usr/local/bin/quorate`)
    const out = join(instructor.folder, 'submissions')
    const creditNow = async (): Promise<string> =>
      (await instructor.succeed('class', 'grade', '--lab', 'first', '--out', out)).stderr
    await desk('quorate exec controller3 -- systemctl stop memcached')
    const besideGrade = async () => {
      const notes = join(instructor.environment.QUORATE_HOME, 'class', 'copies-*', '*', 'place.json')
      await vi.waitFor(() => expect(globSync(notes)).toHaveLength(1), { timeout: 120_000 })
      // Without --yes, this removes nobody even if the grade is over.
      expect((await instructor.json('class', 'remove', 'ada')).error.code).toBe('class-grading')
      await instructor.succeed('class', 'fetch', 'ada')
    }
    const grading = creditNow()
    await waitForAll([grading, besideGrade()])
    expect(await grading).toMatch(/ada: 0 of 3/)
    await desk('quorate exec controller3 -- systemctl start memcached')
    const boot = async () =>
      (await desk('quorate exec all -- systemctl show -P UserspaceTimestamp')).stdout.split('\n').sort()
    const before = [await inventoryOf(instructor), await boot()]
    const killed = await instructor.crash(
      crashAt(draw('class grade', 20)),
      'class',
      'grade',
      '--lab',
      'first',
      '--out',
      out
    ).done
    expect(crashOf(killed)).toBeDefined()
    expect(await creditNow()).toMatch(/ada: 2 of 3/)
    expect([await inventoryOf(instructor), await boot()]).toEqual(before)
    expect(await instructor.run('gradebook', out)).toMatchObject({
      stdout: expect.stringMatching(/ada +graded +2 of 6/),
      stderr: expect.not.stringContaining('Not submitted')
    })
  })

  it('gets a new desk with the same progress and controllers after wiping the old one', async () => {
    const hostKey = async () => (await instructor.json('class', 'list')).learners[0].hostKey
    const before = await hostKey()
    await desk('rm -rf /root /usr/local')
    expect((await instructor.json('class')).learners).toMatchObject([{ desk: 'damaged' }])
    expect(await instructor.json('class', 'fetch')).toMatchObject({
      learners: [{ error: { code: 'class-journal-lost' } }]
    })
    await instructor.succeed('class', 'recover', 'ada', '--yes')
    expect((await desk('quorate labs; quorate snapshot list')).stdout).toMatch(/first .* passed.*good/s)
    expect(await desk('quorate check first')).toMatchObject({ code: 0 })
    expect(await hostKey()).toBe(before)
  })

  it('is graded on the homework during a challenge, which goes on meanwhile', async () => {
    expect(await desk('quorate challenge first')).toMatchObject({ code: 0 })
    expect(await desk('quorate check first')).toMatchObject({ code: 1 })
    expect((await instructor.json('class')).learners).toMatchObject([{ lab: 'first', challenge: 'build' }])
    const out = join(instructor.folder, 'submissions')
    expect((await instructor.succeed('class', 'grade', '--lab', 'first', '--out', out)).stderr).toMatch(/ada: 2 of 3/)
    expect((await instructor.json('gradebook', out)).students).toMatchObject([
      { standing: 'graded', challenges: [{ lab: 'first', kind: 'build', help: 0 }] }
    ])
    expect((await desk(`${installMemcached}; quorate check first --experiments`)).stdout).toContain(': passed on')
    expect(await desk('quorate challenge end && quorate check first')).toMatchObject({ code: 0 })
  })

  it('keeps the points of that lab while a standalone lab is open, and gets one file with both labs', async () => {
    const bare = 'quorate goto second && quorate exec all -- test ! -e /usr/bin/memcached'
    expect(await desk(bare)).toMatchObject({ code: 0 })
    const out = join(folderWith({}), 'submissions')
    const { stderr } = await instructor.succeed('class', 'grade', '--out', out)
    const [row] = (await instructor.json('gradebook', out)).students
    expect(row).toMatchObject({
      standing: 'graded',
      labs: [
        { id: 'first', credit: 2 },
        { id: 'second', credit: 0 }
      ]
    })
    expect(stderr).toContain(`ada: ${row.credit} of ${row.possible}`)
    expect((await instructor.json('class')).learners).toMatchObject([
      { lab: 'second', total: { reached: row.credit, possible: row.possible } }
    ])
    expect(await desk('quorate goto first && quorate check first')).toMatchObject({ code: 0 })
  })

  it('takes an exam at a seat that has nothing of the homework, and is graded as it ran at the end, whatever happens then', async () => {
    const exam = `{ id: midterm, labs: [first], opens: ${inMinutes(-1)}, closes: ${inMinutes(60)}, minutes: 30 }`
    appendFileSync(join(instructor.course, 'course.yaml'), `grading: { exams: [${exam}] }\n`)
    expect((await instructor.succeed('class', 'add', '--yes')).stdout).not.toContain('class open')
    await desk('echo notes >/root/notes; quorate exec controller1 -- touch /root/notes')
    await desk.logIn(async ({ see }) => {
      await see(':~#')
      const noticing = instructor.start('class', 'exam', 'midterm')
      await see('This desk closes in 5 min')
      await noticing.saw('is logged in, and was told')
      noticing.child.kill('SIGINT')
      await noticing.done
    })
    const crash = crashAt(draw('class exam', 18), '^PUT /1.0/instances/(gate|desk)-.*/state')
    const holding = instructor.crash(crash, 'class', 'exam', 'midterm').done.then((ran) => {
      expect(crashOf(ran)).toBeDefined()
      return ran.code === 0 ? ran : instructor.run('class', 'exam', 'midterm')
    })
    const until = (isSo: () => Promise<unknown>) => vi.waitFor(isSo, { timeout: 300_000, interval: 2000 })
    const onExamDesk = (script: string) => instructor.onExamDesk('ada', script)
    await until(() => onExamDesk('true'))
    for (const [script, options] of [
      ['cat /opt/quorate/current/labs/course.yaml', []],
      ['sftp', ['-s']],
      ['', ['-W', '127.0.0.1:22']]
    ] as const)
      expect(await desk(script, options)).toMatchObject({ stdout: '', code: expect.toBeOneOf([1, 255]) })
    await desk.logIn(async ({ type, see }) => {
      await see('Press Enter to go on in English')
      type('\r')
      await see('Begin?')
      type('y\r')
      await see('E ends it')
      await desk.logIn(async (second) => {
        await second.see('type 1, 2 or 3')
        second.type('1\r')
        await second.see('controller1:~#')
        second.type('ls /root/notes\r')
        await second.see('No such file')
      })
      expect((await instructor.succeed('class', 'watch', 'ada')).stdout).toContain('E ends it')
      expect(await onExamDesk('test ! -e /root/notes; quorate messages')).toContain('no messages')
      await until(() => onExamDesk(`${installMemcached}; quorate exec all -- systemctl disable memcached`))
      await until(async () =>
        expect((await instructor.json('class')).learners).toMatchObject([{ exam: { id: 'midterm' } }])
      )
      type('E')
      await see('End the exam?')
      type('y\r')
      await see('The exam has ended')
    })
    expect(await holding).toMatchObject({ code: 0, stderr: expect.stringMatching(/ada: 2 of 3/) })
    const back = await desk('cat notes; quorate exec controller1 -- ls /root; quorate snapshot list; quorate exam')
    expect(back.stdout).toMatch(/notes.*notes.*good.*exam midterm has ended/s)
    await instructor.succeed('class', 'reopen', 'midterm', 'ada', '--minutes', '10', '--reason', 'fire alarm')
    const reopened = instructor.start('class', 'exam', 'midterm')
    await reopened.saw('ready for the exam')
    expect(await onExamDesk('quorate exam --yes')).toContain('is running: 10 minutes')
    expect(await onExamDesk('quorate exec controller1 -- systemctl is-enabled memcached || true')).toBe('disabled')
    // The desk ends the exam by itself while the instructor's machine sleeps.
    reopened.child.kill('SIGSTOP')
    await onExamDesk('quorate exec controller2 -- touch /root/continued; quorate exam end --yes || true')
    await until(async () => expect(await onExamDesk('quorate status || true')).not.toContain('running'))
    expect((await instructor.json('class')).learners).toMatchObject([{ handedIn: { exam: 'midterm', state: 'ended' } }])
    reopened.child.kill('SIGCONT')
    expect(await reopened.done).toMatchObject({ code: 0 })
    expect(await desk('quorate destroy --yes && quorate up')).toMatchObject({ code: 0 })
    const out = join(instructor.folder, 'submissions')
    await instructor.succeed('class', 'grade', '--lab', 'midterm', 'ada', '--out', out, '--feedback')
    expect((await instructor.json('gradebook', out)).students).toMatchObject([
      { standing: 'graded', labs: [{ id: 'first', credit: 2 }, { graded: false }, { id: 'midterm', credit: 2 }] }
    ])
    expect((await desk('quorate messages')).stdout).toContain('2 of 3')
    expect((await instructor.run('gradebook', out)).stderr).toMatch(/reopened on .* for 10 min \(fire alarm\)/)
  })

  it('has a saved exam that the instructor opens in a copy, and then removes', async () => {
    const before = await inventoryOf(instructor)
    const call = [program, 'class', 'shell', 'ada', '--lab', 'midterm']
    const options = { env: { ...environment, ...instructor.environment }, input: 'ssh controller2 ls /root' }
    expect((await execa(process.execPath, call, options)).stdout).toContain('continued')
    expect(await inventoryOf(instructor)).toEqual(before)
    await instructor.succeed('class', 'remove', '--exam', 'midterm', '--yes')
    const project = nameClassProject((await requireClass(locateHome(instructor.environment))).id)
    expect(await lxc(['list', '--project', project, '--format=csv', '-cn'])).not.toMatch(/exam-|desk-.*desk-/s)
  })
})

describe('an instructor', () => {
  it('replies to a raised hand, and gives a new password', async () => {
    await desk('quorate ask why')
    await instructor.succeed('class', 'say', 'look at $(the log)', '--to', 'ada')
    expect((await instructor.json('class')).learners[0].hand).toBeUndefined()
    await instructor.succeed('class', 'password', 'ada')
    expect(await desk('true')).toMatchObject({ code: 255 })
    desk = await instructor.deskOf('ada')
    expect((await desk('quorate messages')).stdout).toContain('look at $(the log)')
  })

  it('watches a learner who has logged in with ssh, as an assistant does, and as no learner can', async () => {
    expect(await instructor.json('class', 'watch', 'ada')).toMatchObject({ error: { code: 'class-no-screen' } })
    await desk.logIn(async ({ type, see }) => {
      type('echo stuck $((6 * 7))\r')
      await see('stuck 42')
      const assistant = { ...instructor.environment, SSH_ORIGINAL_COMMAND: 'watch ada' }
      expect((await quorate(['class', 'assist', 'Li'], assistant)).stdout).toContain('stuck 42')
      await see('The assistant Li is watching')
      const [ofDesk] = (await instructor.json('class', 'history', 'ada')).shells
      expect([ofDesk.commands.at(-1), ofDesk.times.at(-1)]).toEqual(['echo stuck $((6 * 7))', expect.any(String)])
      expect((await instructor.json('class')).learners).toMatchObject([{ activeAt: expect.any(String) }])
    })
    expect(JSON.parse((await desk('quorate --json class watch ada')).stdout).error.code).toBe('desk-option')
    const { id, learners } = await requireClass(locateHome(instructor.environment))
    const path = `/1.0/instances/desk-${learners[0]?.seat.id}/exec?project=${nameClassProject(id)}`
    expect(await call('POST', path, { command: ['tmux', 'capture-pane'] })).toBe('403')
    await desk('tmux -L quorate kill-server')
  })

  it('warns a learner who is logged in before the desk closes, and no other', async () => {
    const login = desk('touch logged-in; tail -f /dev/null', ['-tt'])
    await vi.waitFor(async () => expect(await desk('rm logged-in')).toMatchObject({ code: 0 }), { timeout: 30_000 })
    expect((await instructor.succeed('class', 'close', '--in', '0.01')).stderr).toContain('Logged in: ada')
    expect((await login).stdout).toContain('Your desk closes in')
    await instructor.succeed('class', 'open')
    expect((await instructor.succeed('class', 'close')).stderr).not.toContain('Logged in')
    await instructor.succeed('class', 'open')
  })

  it('adds nobody where not all fit', async () => {
    const many = Array.from({ length: 5000 }, (_, index) => `s${index}`)
    expect(await instructor.json('class', 'add', ...many)).toMatchObject({ error: { code: 'class-full' } })
    expect((await instructor.json('class', 'list')).learners).toHaveLength(1)
  })

  it('is told of revoked certificates, and mends them with a new token', async () => {
    const trusted: { name: string; fingerprint: string }[] = JSON.parse(
      await lxc(['config', 'trust', 'list', '--format=json'])
    )
    const { learners } = JSON.parse(
      readFileSync(join(instructor.environment.QUORATE_HOME, 'class', 'class.json'), 'utf8')
    )
    const own = trusted.filter(({ name }) => ['quorate-test', `quorate-gate-${learners[0].seat.id}`].includes(name))
    for (const { fingerprint } of own) await lxc(['config', 'trust', 'remove', fingerprint])
    expect((await desk('quorate status')).stderr).toContain('no longer trusts')
    expect(await instructor.json('class', 'fetch')).toMatchObject({
      learners: [{ error: { code: 'class-server-distrusts' } }]
    })
    await instructor.succeed('class', 'add', '--server', await newToken())
    expect(await desk('quorate status')).toMatchObject({ code: 0 })
  })

  it('is asked before ungraded work is removed, and leaves nothing on the server', async () => {
    await desk('quorate goto second && quorate check second')
    const asked = await instructor.run('class', 'remove')
    expect(asked).toMatchObject({ code: 2, stderr: expect.stringMatching(/not graded yet.*: ada \(.*second/) })
    const { id, learners } = JSON.parse(
      readFileSync(join(instructor.environment.QUORATE_HOME, 'class', 'class.json'), 'utf8')
    )
    const gradebook = () =>
      instructor.json('gradebook', join(instructor.folder, 'submissions'), '--course', instructor.course)
    const before = await gradebook()
    await instructor.succeed('class', 'remove', '--yes')
    expect(await gradebook()).toEqual(before)
    const lists = ['project list', 'network list', 'network acl list', 'config trust list']
    const left = await Promise.all(lists.map((list) => lxc([...list.split(' '), '--format=csv'])))
    expect(left.join('\n')).not.toMatch(new RegExp(`${id}|${learners[0].seat.id}|quorate-test`))
  })
})
