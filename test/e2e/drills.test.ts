// Beginning and ending drills, with a small drill of the tests' own: a web server at the VIP that is stopped.

import { randomUUID } from 'node:crypto'
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { listRuns } from '../../src/progress/drills/runs.ts'
import { readJournal } from '../../src/progress/journal/journal.ts'
import { getSparePath } from '../../src/progress/store/files.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { findHolder } from '../../src/progress/store/lock.ts'
import { begin, environment, json, on, program, quorate, upUntouched } from '../support/program.ts'
import { openTerminal } from '../tools/terminal.ts'

const course = join(tmpdir(), `quorate-drills-${randomUUID()}`)
const home = locateHome(environment)

const drillFile = (id: string, fault: string) => ({
  id,
  title: { en: 'No page', 'zh-CN': '没有页面' },
  symptom: { en: 'The page is gone.', 'zh-CN': '页面不见了。' },
  needs: ['lab-tour'],
  operations: ['api'],
  budget: '10m',
  prepare: [
    {
      on: ['controller1'],
      run: `ip address add {{vip}}/24 dev eth0
printf '[Service]\\nExecStart=python3 -m http.server 8774 -d /srv\\nStandardError=null\\n' >/etc/systemd/system/web.service
systemctl start web`
    }
  ],
  causes: [
    {
      id: 'stopped',
      kind: 'fault',
      inject: [{ on: ['controller1'], run: fault }],
      shows: ['api'],
      answer: { system: 'api', cause: 'stopped', nodes: 'each' },
      evidence: 'journalctl.*web',
      right: [{ name: 'start', steps: [{ on: ['controller1'], run: 'systemctl start web' }] }],
      wrong: [{ name: 'nothing', steps: [{ run: 'true' }] }]
    }
  ]
})

const drills = { 'no-page': 'systemctl stop web', 'bad-step': 'echo no such luck; false' }

const inCourse = (...args: readonly string[]): string[] => ['--course', course, '--yes', ...args]
const drill = (args: readonly string[], exitCode = 0) => json(inCourse('drill', ...args), exitCode)
const runs = async () => listRuns(await readJournal(home))

/** The next command finds no drill, and the controllers as they were before it. */
const expectRolledBack = async (): Promise<void> => {
  await on('all', 'test ! -e /etc/systemd/system/web.service -a ! -e /etc/profile.d/quorate-drill.sh')
  expect(JSON.stringify(await json(['snapshot', 'list']))).not.toContain('drill/')
  await vi.waitUntil(async () => (await findHolder(home.drillLock)) === undefined, 30_000)
}

beforeAll(async () => {
  cpSync('labs', course, { recursive: true })
  const file = join(course, 'course.yaml')
  writeFileSync(file, readFileSync(file, 'utf8').replace(/^drills:\n(?: {2}- .*\n)+/m, 'drills: [no-page, bad-step]\n'))
  for (const [id, fault] of Object.entries(drills)) {
    const folder = join(course, 'drills', id)
    mkdirSync(folder)
    writeFileSync(join(folder, 'drill.yaml'), JSON.stringify(drillFile(id, fault)))
    for (const locale of ['en', 'zh-CN']) writeFileSync(join(folder, `review.${locale}.md`), '## A {#stopped}\n\nB\n')
  }
  await upUntouched()
})
afterAll(async () => {
  // The journal must not name drills that the course of the other tests does not have.
  await quorate(['destroy', '--yes'])
  for (const path of [course, home.journal, getSparePath(home.journal), home.recordings])
    rmSync(path, { recursive: true, force: true })
  await upUntouched()
})

describe('beginning a drill', () => {
  it('is refused while a check that it needs is red, and uses up no attempt', async () => {
    const before = await runs()
    expect(await drill(['no-page'], 1)).toMatchObject({ state: 'not-ready', lab: 'lab-tour' })
    expect(await runs()).toEqual(before)
    await json(['solve', 'lab-tour'])
  })

  it('rolls back, and counts nothing, where a step of its fault fails', async () => {
    expect(await drill(['bad-step'], 3)).toMatchObject({
      error: { code: 'drill-step-failed', message: expect.stringContaining('no such luck') }
    })
    await expectRolledBack()
    expect((await runs()).at(-1)).toMatchObject({ drill: 'bad-step', ended: undefined })
  })

  it('rolls back, and counts nothing, after Ctrl-C', async () => {
    const beginning = begin(inCourse('drill', 'no-page'))
    await beginning.saw('Starting the client')
    beginning.child.kill('SIGINT')
    expect(await beginning.done).toMatchObject({ code: 130 })
    await expectRolledBack()
    expect((await runs()).at(-1)).toMatchObject({ drill: 'no-page', ended: undefined })
  })
})

describe('a drill that is not finished', () => {
  it('does not count if its client is killed, and the next command rolls back', async () => {
    await drill(['no-page'])
    const client = await findHolder(home.drillLock)
    process.kill(client?.pid ?? Number.NaN, 'SIGKILL')
    await vi.waitUntil(async () => (await findHolder(home.drillLock)) === undefined, 30_000)
    expect(await drill(['finish'], 3)).toMatchObject({ error: { code: 'drill-broken-off' } })
    await expectRolledBack()
    expect((await runs()).at(-1)?.ended).toBeUndefined()
  })

  it('keeps the points for the right answer if it is given up, and is the run for practice', async () => {
    await drill(['no-page'])
    await drill(['answer', '--system', 'api', '--on', 'all', '--cause', 'stopped'])
    expect(await drill(['abort'])).toMatchObject({ score: { verdict: 'given-up', total: 45, isAccepted: false } })
    await expectRolledBack()
    expect((await runs()).at(-1)?.ended).toMatchObject({ score: 45 })
    expect((await drill(['list']))['drills']).toContainEqual(
      expect.objectContaining({ id: 'no-page', countsNext: true })
    )
  })
})

describe('the run that counts', () => {
  const evidence = 'grep -i token /etc/hostname; journalctl -n 1 -u web'

  it('notes what is typed into a shell, whole but for passwords', async () => {
    await drill(['no-page'])
    const shell = openTerminal([program, 'shell', 'controller1'], { columns: 120, rows: 36 }, environment)
    onTestFinished(() => shell.kill('SIGKILL'))
    await shell.until((text) => text.includes('controller1:~#'), 60_000)
    shell.press(`${evidence}\r`)
    await shell.until((text) => text.split('controller1:~#').length > 2, 60_000)
    shell.press('OS_PASSWORD=hunter2 true; exit\r')
    await shell.ended
    await vi.waitFor(async () => {
      const commands = [evidence, 'OS_PASSWORD=*** true; exit'].map((text) => ({ node: 'controller1', text }))
      expect(await drill([])).toMatchObject({ timeline: { commands } })
    }, 30_000)
  })

  it('is not finished without an answer, and takes no evidence that was not typed', async () => {
    expect(await drill(['finish'], 2)).toMatchObject({ error: { code: 'drill-unanswered' } })
    expect(await drill(['answer', '--evidence', 'systemctl status'], 2)).toMatchObject({
      error: { code: 'drill-evidence' }
    })
    await drill(['answer', '--system', 'api', '--on', 'all', '--cause', 'stopped', '--evidence', 'journalctl'])
  })

  it('goes on after Ctrl-C while it waits for the service', async () => {
    const finishing = begin(inCourse('drill', 'finish'))
    await finishing.saw('Watching until the client')
    finishing.child.kill('SIGINT')
    expect(await finishing.done).toMatchObject({ code: 130 })
    expect(await drill([])).toMatchObject({ state: 'running', answer: { evidence } })
  })

  it('earns all points for the repair, in the review and in the grade', async () => {
    await on('controller1', 'systemctl start web')
    expect(await drill(['finish'])).toMatchObject({ score: { verdict: 'repaired', total: 100 } })
    await expectRolledBack()
    const { stdout } = await quorate(inCourse('grade', 'drills', '--json'))
    expect(JSON.parse(stdout)).toMatchObject({ credit: 10, possible: 20 })
  })
})
