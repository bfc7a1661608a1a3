import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { drawCause } from '../../src/checks/drills/draw.ts'
import type { CheckReport, CheckResult } from '../../src/checks/judge/outcome.ts'
import { requireDrillItem } from '../../src/course/drills/drills.ts'
import { loadDrills } from '../../src/course/drills/read.ts'
import { loadCourse } from '../../src/course/load/loader.ts'
import { commandsSchema } from '../../src/course/schema/course.ts'
import { en } from '../../src/i18n/en/index.ts'
import type { Grade } from '../../src/progress/score/grade.ts'
import { countHolders, type Picture } from '../../src/render/picture/state.ts'
import { listViolations } from '../render/picture/invariants.ts'
import { folderWith } from '../support/folder.ts'
import { json, on, quorate, upUntouched, withControllers } from '../support/program.ts'

const course = await loadCourse('labs')

/**
 * The course on one lab, lab after lab: what a class does, and what shows whether the labs get along. Labs that fetch
 * packages would add half an hour; their recordings prove them.
 */
const labs = course.labs.slice(
  0,
  course.labs.findIndex(({ packages }) => packages.length > 0)
)
const all = labs.filter(({ checks }) => checks.length > 0).map(({ id }) => id)

/** The commands that their lessons may name. */
const commands = Object.entries(commandsSchema.parse(parse(readFileSync('labs/commands.yaml', 'utf8')))).flatMap(
  ([name, ofPackage]) =>
    course.labs.some(({ packages }) => packages.includes(name)) || ['mariadb-backup', 'grow'].includes(name)
      ? []
      : ofPackage
)

/** Where all should pass, it checks again as long as the report says that a check may still pass, as a learner would. */
const check = async (args: readonly string[], expected: number): Promise<readonly CheckResult[]> => {
  for (;;) {
    const { code, stdout, stderr } = await quorate(['check', ...args, '--json'])
    const checks = (JSON.parse(stdout) as Partial<CheckReport>).labs?.flatMap((lab) => lab.checks) ?? []
    if (expected === 0 && checks.some(({ underWay }) => underWay !== undefined)) continue
    expect(code, stdout + stderr).toBe(expected)
    return checks
  }
}

const notPassed = (checks: readonly CheckResult[]) =>
  checks.filter(({ outcome }) => outcome !== 'pass').map(({ id, outcome, observed }) => ({ id, outcome, observed }))

beforeAll(upUntouched)
// The last test leaves a full disk and hung daemons, and files run in the order of their size.
afterAll(async () => {
  // A rollback alone frees the space only half a minute later.
  await quorate(['exec', 'controller1', '--', 'sh', '-c', 'rm -f /root/full.*; sync'])
  await upUntouched()
})

describe('the labs in the order of the course', () => {
  it.each(all)('%s: nothing passes before, and everything after the reference solution', async (id) => {
    const before = await check([id], 1)
    expect(before.filter(({ outcome }) => outcome === 'pass' || outcome === 'error')).toEqual([])
    const solved = await quorate(['solve', id])
    expect(solved, solved.stderr).toMatchObject({ code: 0 })
    expect(notPassed(await check([id], 0))).toEqual([])
  })

  it('leave one another alone: at the end, all checks of the course pass', async () => {
    expect(notPassed(await check(all, 0))).toEqual([])
  })

  it('bring every command that lessons may name', async () => {
    // The reference solution does without pcs; the lesson lets those install it who prefer it.
    await on('controller1', 'apt-get install -y -q pcs')
    // Those that are missing are printed; a path counts where it can be run.
    const script = 'for name; do command -v "$name" > /dev/null || echo "$name"; done'
    const ran = await quorate(['exec', 'controller1', '--', 'sh', '-lc', script, 'sh', ...commands])
    expect(ran).toMatchObject({ code: 0, stdout: '' })
  })

  it('are back, every cluster of them, when the controllers were switched off and on', async () => {
    expect(await quorate(['down'])).toMatchObject({ code: 0 })
    const started = await quorate(['up'])
    expect(started).toMatchObject({ code: 0, stderr: expect.stringContaining(en.engine.steps['wait-for-services']) })
    expect(started.stderr).not.toContain('not back')
    expect(await json(['status'])).toMatchObject({ services: { time: 'running', bmc: 'running' } })
    expect(notPassed(await check(all, 0))).toEqual([])
  })

  it('pass all experiments in one hand-in, and are back after its rollback', { timeout: 30 * 60_000 }, async () => {
    const file = join(folderWith({}), 'ada.quorate')
    const { code, stderr } = await quorate(['submit', ...all, '--student', 'ada', '--out', file, '--yes'])
    expect(code, stderr).toBe(0)
    expect(stderr).toMatch(/reboots once, for: \w+, \w+/)
    const [{ grade }] = JSON.parse((await quorate(['regrade', file, '--json'])).stdout).submissions
    const items = (grade as Grade).labs.filter(({ id }) => all.includes(id)).flatMap((lab) => lab.items)
    expect(
      items.filter(({ outcome }) => outcome === 'pass').map(({ id }) => id),
      stderr
    ).toEqual(labs.flatMap((lab) => lab.checks.map(({ id }) => `${lab.id}.${id}`)))
    expect(notPassed(await check(all, 0))).toEqual([])
  })
})

describe('a drill', () => {
  it('is measured, refuses checks, accepts a repair by hand, and leaves nothing behind', async () => {
    const drill = requireDrillItem('drill', (await loadDrills(course)).all, 'database-errors')
    const seed = ['a', 'b', 'c', 'd', 'e', 'f', 'g'].find(
      (one) => drawCause(drill, { seed: one, attempt: 0 }).id === 'two-writers'
    )
    const begin = () => json(['drill', drill.id, '--seed', seed ?? '', '--yes'])
    // On a busy host the client can lose its old connection, and then only one database gets writes. Such a run does not count.
    const begun = await begin().catch((error) =>
      String(error).includes('drill-no-symptom') ? begin() : Promise.reject(error)
    )
    expect(begun['outageMs']).toBeGreaterThan(0)
    expect(await json(['check', 'galera'], 3)).toMatchObject({ error: { code: 'drill-running' } })

    await on('all', 'cp /etc/haproxy/haproxy.cfg.yesterday /etc/haproxy/haproxy.cfg && systemctl restart haproxy')
    await on('all', 'mariadb -e "set global wsrep_desync = off" || true')
    await json([
      'drill',
      'answer',
      '--system',
      'haproxy',
      '--on',
      'all',
      '--cause',
      'old-sessions',
      '--evidence',
      'haproxy.cfg'
    ])
    expect(await json(['drill', 'finish', '--yes'])).toMatchObject({
      score: { verdict: 'repaired', total: 100 },
      recording: { rows: { lost: 0 } }
    })

    await on('all', 'test ! -e /etc/haproxy/haproxy.cfg.yesterday -a ! -e /etc/profile.d/quorate-drill.sh')
    expect(JSON.stringify(await json(['snapshot', 'list']))).not.toContain('drill/')
    expect(notPassed(await check(all, 0))).toEqual([])
  })
})

describe("a learner's own fault", () => {
  it('is recorded with its outage, is taken away, and leaves only an undo point behind', async () => {
    const report = await json(['fault', 'cut-off', 'holder'])
    const steps = Array.from<{ picture: Picture; text: string }>(report['steps'] ?? [])
    const pictures = steps.map(({ picture }) => picture)
    const votes = pictures.flatMap(({ nodes }) => nodes.map(({ vote }) => vote))
    expect(votes).toContainEqual({ votes: 2, expected: 3, verdict: 'quorum' })
    expect(pictures.filter((picture) => countHolders(picture) > 1)).toEqual([])
    const truth = { votes: { needed: 2, expected: 3 }, mayBeCut: true }
    expect(steps.flatMap(({ picture, text }) => listViolations(picture, text, truth))).toEqual([])
    expect(report).toMatchObject({ rows: { lost: 0 }, messages: { lost: 0 } })
    expect(report['outageMs']).toBeGreaterThan(1000)
    expect(JSON.stringify(await json(['snapshot', 'list']))).toContain(report['snapshot'])
    await on('all', '! nft list tables | grep quorate && ! mariadb -e "select 1 from openstack.quorate_drill"')
    await on('controller1', '! rabbitmqctl -q list_queues name | grep quorate')
  })
})

/** Every check that does not pass says why: what was seen, or what stands in its way. */
const unexplained = (checks: readonly CheckResult[]) =>
  checks.filter(
    ({ outcome, observed, blockedBy }) => outcome !== 'pass' && observed === undefined && blockedBy === undefined
  )

/** Takes all space at once, without writing it. */
const fillDisk = `n=0
for size in 1G 64M 4M; do while fallocate -l $size /root/full.$n; do n=$((n+1)); done; done
dd if=/dev/zero of=/root/full.rest bs=64K || true`

// The faults last until the check has ended, so a check that waits for one runs into this time limit.
describe('controllers in trouble', { timeout: 5 * 60_000 }, () => {
  // The others would fence a controller whose cluster is silent, and it would be well again. This begins where the
  // rollback ended.
  beforeAll(() => on('controller1', 'crm configure property stonith-enabled=false'))

  it('that are frozen are an error with its reason, and pass no check of theirs', async () => {
    await withControllers((controllers) => controllers.freeze(['controller3']))
    const checks = await check(all, 1)
    await withControllers((controllers) => controllers.thaw(['controller3']))
    expect(unexplained(checks)).toEqual([])
    expect(checks.some(({ observed }) => observed?.includes('frozen'))).toBe(true)
    expect(new Set(checks.map(({ outcome }) => outcome))).not.toContain('not-yet')
  })

  it('whose daemons hang, whose disk is full or that have no bash are told of, and nothing waits for them', async () => {
    const daemons = ['chronyd', 'memcached', 'mariadbd', 'beam.smp', 'corosync', 'haproxy']
    await on('controller2', `pkill -STOP -x '${daemons.join('|')}'`)
    await on('controller1', fillDisk)
    await on('controller3', 'mv /bin/bash /bin/bash.away')
    const checks = await check(all, 1)
    expect(unexplained(checks)).toEqual([])
    // The tour looks at no daemon, and needs neither room nor bash.
    for (const { id } of labs.filter((lab) => lab.checks.length > 0 && lab.id !== 'lab-tour')) {
      const own = checks.filter((one) => one.id.startsWith(`${id}.`))
      expect(notPassed(own), id).not.toEqual([])
      expect(
        own.filter(({ outcome }) => outcome === 'not-yet'),
        id
      ).toEqual([])
    }
  })
})
