import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { beforeAll, describe, expect, it, vi } from 'vitest'
import type { CheckReport, CheckResult } from '../../src/checks/judge/outcome.ts'
import { folderWith } from '../support/folder.ts'
import { begin, json, on, quorate, testPrefix } from '../support/program.ts'

const check = async (expected: number): Promise<Map<string, CheckResult>> => {
  const report = (await json(['check', 'memcached'], expected)) as unknown as CheckReport
  return new Map(report.labs.flatMap(({ checks }) => checks).map((result) => [result.id, result]))
}

beforeAll(async () => {
  const started = await quorate(['up', '--prefix', testPrefix])
  expect(started, started.stderr).toMatchObject({ code: 0 })
  expect(await quorate(['reset', 'memcached', '--yes'])).toMatchObject({ code: 0 })
})

describe('a learner of the lab memcached', () => {
  it('who has done nothing is told that nothing is started, not that it is wrong', async () => {
    const results = [...(await check(1)).values()]
    expect(new Set(results.map(({ outcome }) => outcome))).toEqual(new Set(['not-yet', 'blocked']))
  })

  it('who names takeover by mistake keeps these controllers, and is told how to get its cluster', async () => {
    const stderr = expect.stringContaining(' goto takeover')
    expect(await quorate(['solve', 'takeover'])).toMatchObject({ code: 2, stderr })
    expect(await quorate(['check', 'memcached', 'takeover'])).toMatchObject({ code: 2, stderr })
  })

  it('who only installs it sees why the others are refused, with evidence and where to look', async () => {
    await on('all', 'apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -yqq memcached >/dev/null')
    const listens = (await check(1)).get('memcached.management-address')
    expect(listens).toMatchObject({ outcome: 'fail', points: 0 })
    expect(listens?.diagnoses?.[0]?.code).toBe('memcached.loopback-only')
    expect(listens?.diagnoses?.[0]?.look).toBeTruthy()
    expect(listens?.evidence?.some(({ excerpt }) => excerpt.includes('127.0.0.1:11211'))).toBe(true)
  })

  it('gets it right on one controller, and is told of the other two only', async () => {
    await on(
      'controller1',
      `sed -i 's/^-l .*/-l ${testPrefix}.0.11/' /etc/memcached.conf && systemctl restart memcached`
    )
    const listens = (await check(1)).get('memcached.management-address')
    expect(listens?.outcome).toBe('fail')
    expect(listens?.observed).not.toContain('controller1')
    expect(listens?.observed).toContain('controller2')
  })

  it('is told of a file that is not loaded yet, and of one whose name keeps it from being read', async () => {
    const folder = '/etc/systemd/system/memcached.service.d'
    await on(
      'controller2',
      `touch -d '2 seconds' /etc/memcached.conf; mkdir ${folder}; touch ${folder}/listen ${folder}/old.bak`
    )
    const findings = [...(await check(1)).values()].flatMap((result) => result.findings ?? [])
    await on('controller2', `rm -r ${folder}; touch /etc/memcached.conf`)
    expect(findings.filter(({ source, nodes }) => source === 'file' && nodes.includes('controller2'))).toMatchObject([
      { problem: 'ignored', place: `${folder}/listen` },
      { problem: 'newer', place: '/etc/memcached.conf', units: ['memcached'] }
    ])
  })

  it('is told why it takes a while, where what he has just changed may still become right', async () => {
    // On a busy host, the moment may be over before the check has begun.
    await vi.waitFor(
      async () => {
        await on('controller1', 'systemctl restart memcached')
        const ran = await quorate(['check', 'memcached'])
        expect(ran.stderr).toMatch(/Waiting for at most \d+ s: a service has changed a moment ago/)
        expect(ran.stdout.match(/ points: /g)).toHaveLength(1)
      },
      { timeout: 60_000 }
    )
  })

  it('sees a controller that is off as one that could not be checked', async () => {
    await on('controller3', 'systemctl poweroff --force --force || true').catch(() => undefined)
    for (;;) {
      const { nodes } = (await json(['status'])) as unknown as { nodes: { state: string }[] }
      if (nodes[2]?.state === 'stopped') break
    }
    const results = [...(await check(1)).values()]
    expect(JSON.stringify(results)).toContain('the machine is switched off')
    expect(results.some(({ outcome }) => outcome === 'error')).toBe(true)
    expect(results.every(({ outcome }) => outcome !== 'pass')).toBe(true)
    expect(await quorate(['up'])).toMatchObject({ code: 0 })
  })

  it('takes hints rung by rung, and answers questions', async () => {
    const first = await json(['hint', 'memcached', 'address'])
    const second = await json(['hint', 'memcached', 'address'])
    expect([first['rung'], second['rung']]).toEqual([1, 2])
    expect(first['hint']).not.toEqual(second['hint'])
    const { questions } = (await json(['quiz', 'memcached'])) as unknown as { questions: { id: string }[] }
    expect(questions.length).toBeGreaterThanOrEqual(5)
    const ran = await quorate(['quiz', 'memcached', '--answer', `${questions[0]?.id}=zzz`])
    expect(ran.code).toBe(2)
  })

  it('watches until it is solved, also while no controller runs, and has it as JUnit XML', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'quorate-junit-'))
    const watching = begin(['check', 'memcached', '--watch', '--junit', join(folder, 'result.xml')])
    await once(watching.child.stdout!, 'data')
    await Promise.all([once(watching.child.stdout!, 'data'), json(['down'])])
    await json(['up'])
    expect(await quorate(['solve', 'memcached'])).toMatchObject({ code: 0 })
    expect(await watching.done).toMatchObject({ code: 0 })
    const xml = readFileSync(join(folder, 'result.xml'), 'utf8')
    expect(xml).toContain('<testsuite')
    expect(xml).not.toContain('<failure')
    rmSync(folder, { recursive: true })
    const { labs } = (await json(['labs'])) as unknown as { labs: { id: string; state: string }[] }
    expect(labs.find(({ id }) => id === 'memcached')?.state).toBe('passed')
  })

  it('sees an experiment fail at the step whose service cannot start', async () => {
    // With its old time, the file does not look newer than the running service.
    await on(
      'controller2',
      'cd /etc; cp -p memcached.conf /root; echo --bogus >> memcached.conf; touch -r /root/memcached.conf memcached.conf'
    )
    const report = (await json(['check', 'memcached', '--experiments'], 1)) as unknown as CheckReport
    await on('controller2', 'mv /root/memcached.conf /etc; systemctl reset-failed; systemctl restart memcached')
    expect(report.labs[0]?.checks.find(({ id }) => id === 'memcached.loses-a-third')).toMatchObject({
      outcome: 'fail',
      expected: 'memcached on controller2 starts again',
      observed: expect.stringContaining('memcached has failed')
    })
  })

  it('runs one experiment alone, and may enter the controllers meanwhile', async () => {
    // The experiment waits for memcached to stop, and memcached waits until this file is gone. Do not suspend the program
    // instead: LXD accepts no connection while one client has connected and sent nothing.
    const hold = '/run/systemd/system/memcached.service.d/hold.conf'
    await on(
      'controller2',
      `mkdir -p ${dirname(hold)}
      printf '[Service]\\nExecStop=+sh -c "while [ -e ${hold} ]; do sleep 0.1; done"\\n' > ${hold}; systemctl daemon-reload`
    )
    const trying = begin(['check', 'memcached', '--only', 'loses-a-third'])
    await trying.saw('memcached on controller2 is stopped')
    await on(
      'controller2',
      `timeout 20 sh -c 'until systemctl is-active memcached | grep -q deactivating; do sleep 0.1; done' &&
      rm ${hold} && systemctl daemon-reload`
    )
    const { code, stdout, stderr } = await trying.done
    expect([code, stdout.match(/^ {2}passed /gm)?.length]).toEqual([0, 1])
    expect(stderr).toMatch(/Experiment 1 of 1: loses-a-third\n {2}\d+:\d\d step 1 of .*\n {2}passed /s)
    await on('all', 'systemctl is-active memcached && [ ! -e /run/quorate-keys.py ]')
  })

  it.each(['SIGKILL', 'SIGINT'] as const)(
    'finds the server running again, whatever ends the experiment (%s)',
    async (signal) => {
      const trying = begin(['check', 'memcached', '--experiments'])
      // The step after the one that stops the server is under way.
      await trying.saw('goes on without an error')
      trying.child.kill(signal)
      expect((await trying.done).code).toBe(signal === 'SIGINT' ? 130 : 137)
      if (signal === 'SIGKILL') {
        expect((await quorate(['status'])).stdout).toContain('experiment was interrupted')
      }
      const results = await check(0)
      expect(results.get('memcached.reach-all')?.outcome).toBe('pass')
      expect((await quorate(['status'])).stdout).not.toContain('interrupted')
      await on('all', 'systemctl is-active memcached && [ ! -e /run/quorate-keys.py ]')
    }
  )

  it('keeps the start of a hand-in that is killed before it has saved the controllers', async () => {
    const file = join(folderWith({}), 'ada.quorate')
    const submit = ['submit', 'memcached', '--student', 'ada', '--out', file, '--yes', '--verbose']
    const killed = begin(submit)
    await killed.saw('The start of this hand-in')
    killed.child.kill('SIGKILL')
    await killed.done
    const killedAt = Date.now()
    expect(await quorate([...submit, '--resume'])).toMatchObject({ code: 0 })
    const [{ grade, findings }] = JSON.parse((await quorate(['regrade', file, '--json'])).stdout).submissions
    expect(Date.parse(grade.at)).toBeLessThan(killedAt)
    expect(findings).toContainEqual(expect.objectContaining({ code: 'saved-later' }))
  })

  it('goes on with an interrupted hand-in, which grades the earlier state and keeps the later work', async () => {
    const file = join(folderWith({}), 'ada.quorate')
    const submit = ['submit', 'memcached', '--student', 'ada', '--out', file, '--yes', '--verbose']
    await on('controller2', "echo '-R 25' >> /etc/memcached.conf; systemctl restart memcached")
    const interrupted = begin(submit)
    await interrupted.saw('memcached on controller2 is stopped')
    interrupted.child.kill('SIGINT')
    expect([(await interrupted.done).code, existsSync(file)]).toEqual([130, false])
    const interruptedAt = Date.now()
    await on('controller1', 'touch /root/later; systemctl disable --now memcached')

    expect(await quorate([...submit, '--resume'])).toMatchObject({ code: 0 })
    const [{ grade, secondLook }] = JSON.parse((await quorate(['regrade', file, '--json'])).stdout).submissions
    const { items } = grade.labs.find(({ id }: { id: string }) => id === 'memcached')
    const checks = items.filter(({ kind }: { kind: string }) => kind === 'check')
    expect(new Set(checks.map(({ outcome }: CheckResult) => outcome))).toEqual(new Set(['pass']))
    expect(Date.parse(grade.at)).toBeLessThan(interruptedAt)
    expect(secondLook.memcached).toContainEqual(expect.objectContaining({ nodes: ['controller2'], line: '-R 25' }))
    await on('controller1', 'test -e /root/later && ! systemctl is-enabled memcached')
  })

  it('can go back to where it started', async () => {
    expect(await quorate(['reset', '--yes'])).toMatchObject({ code: 0 })
    expect((await quorate(['exec', 'controller1', '--', 'test', '-e', '/etc/memcached.conf'])).code).toBe(1)
  })
})
