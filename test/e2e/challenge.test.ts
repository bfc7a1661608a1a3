import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { nodeNames } from '../../src/base/topology.ts'
import { listRepairs } from '../../src/course/challenge/repairs.ts'
import { listSolutionScripts } from '../../src/course/scripts.ts'
import { fillPlaceholders } from '../../src/course/variables.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { openStudy, requireCourseLab } from '../../src/progress/study/study.ts'
import { copyFirstLabs } from '../course/first-labs.ts'
import { courseWith } from '../course/with-grading.ts'
import { begin, environment, json, on, quorate, upUntouched } from '../support/program.ts'

/** The reference solution repairs each mistake of this course, so the tests do not depend on the draw. */
const repairCall = async () => {
  const course = courseWith('{}', copyFirstLabs)
  const repairs = listRepairs(lab)
    .filter(({ name }) => ['loopback', 'default-memory'].includes(name))
    .map(({ name, complaint }) => ({ ...complaint, mistakes: [name], everywhere: [] }))
  writeFileSync(join(course, '04-memcached', 'repairs.yaml'), JSON.stringify(repairs))
  return ['--course', course, 'challenge', 'memcached', '--repair']
}

const studyNow = () => openStudy(locateHome(environment), 'labs')

const lab = requireCourseLab(await studyNow().then(({ course }) => course), 'memcached')

/** The learner types what the reference solution has. */
const build = async (only?: string) => {
  const { values } = await studyNow()
  for (const { file } of (await listSolutionScripts(lab)).filter(({ task }) => task === (only ?? task))) {
    const script = `export DEBIAN_FRONTEND=noninteractive\n${fillPlaceholders(readFileSync(file, 'utf8'), values)}`
    expect(await quorate(['exec', 'all', '--', 'bash', '-c', script])).toMatchObject({ code: 0 })
  }
}

const homeworkNow = async () => {
  const { progress, values, timeline } = await studyNow()
  return { progress, values, snapshots: timeline.milestones.map(({ name }) => name) }
}

let homework: Awaited<ReturnType<typeof homeworkNow>>

const expectHomework = async () => {
  await on('all', 'test -e /root/homework && ! command -v memcached')
  expect(await homeworkNow()).toEqual(homework)
}

beforeAll(async () => {
  await upUntouched()
  await on('all', 'touch /root/homework')
  await quorate(['check', 'memcached'])
})

// The other files share this lab.
afterAll(async () => {
  for (const kind of [[], ['size'], ['--repair']])
    await quorate(['challenge', 'memcached', ...kind, '--give-up', '--yes'])
})

describe('a challenge on real controllers', () => {
  it('is built from fresh controllers with new values, and is passed only with its experiments', async () => {
    const watching = begin(['check', 'memcached', '--watch'])
    await once(watching.child.stdout!, 'data')
    homework = await homeworkNow()
    await json(['challenge', 'memcached'])
    expect(await watching.done).toMatchObject({ code: 3, stderr: expect.stringContaining('another workspace') })
    await on('all', 'test ! -e /root/homework')
    expect((await studyNow()).values['memcachedMemory']).not.toBe(homework.values['memcachedMemory'])
    await build()
    await on('all', 'test -e /usr/share/doc/memcached/changelog.Debian.gz')
    await on(nodeNames[1], 'systemctl stop memcached')
    const failed = await quorate(['--json', 'check'])
    expect(failed.stdout).toMatch(/"id":"memcached.running"[^}]*"outcome":"fail"/)
    expect(failed.stdout + (await quorate(['check', '--verbose'])).stdout).not.toMatch(/controller2|observed|diagnoses/)
    await on(nodeNames[1], 'systemctl start memcached')
    expect((await json(['check'])).challenge).toEqual({ lab: 'memcached', kind: 'build', help: 0 })
    expect((await quorate(['check', '--experiments'])).stdout).toContain(': passed on')
  })

  it('of one task begins with the earlier tasks solved, and ends with the settings beside the reference', async () => {
    expect((await quorate(['challenge', 'memcached', 'size'])).stdout).toMatch(/^# A shared cache.*### Their limits/s)
    await on(
      'all',
      'grep -q memcache_servers /usr/share/doc/quorate/cache-clients.en.md && test ! -e /etc/nova/nova.conf'
    )
    const open = { outcome: expect.not.stringMatching('pass') }
    expect((await json(['check'], 1)).labs).toMatchObject([{ checks: [{ outcome: 'pass' }, open, open] }])
    await on('all', 'echo "-t 3" >> /etc/memcached.conf')
    await build('size')
    const { stdout } = await quorate(['check'])
    expect(stdout).toMatch(
      /the task size in memcached: passed on.*A remark.*-t 3.*beside the reference.*2 settings are the same/s
    )
  })

  it('is repaired with counted help, and then says what the mistake was', async () => {
    const [command = ''] = /\/usr\/share.*/.exec(String((await json(await repairCall())).complaint)) ?? []
    expect((await quorate(['read'])).stdout).toContain(command)
    const showSymptom = () => quorate(['exec', 'controller1', '--', 'sh', '-c', command])
    expect(await showSymptom()).toMatchObject({ code: 1, stdout: expect.stringContaining('FALSE') })
    // Every time follows the order of the names, although the image has brought /etc/passwd long before the mistake.
    for (const time of ['%.9W', '%.9Y', '%.9Z'])
      await on('all', `stat -c ${time} /etc/memcached.conf /etc/nova /etc/passwd | sort --check --numeric-sort`)
    for (const options of [[], ['--only', 'running'], ['--experiments']])
      expect((await json(['check', ...options], 1)).labs).toMatchObject([{ outcome: 'fail', checks: [] }])
    await json(['reset', '--yes'])
    expect(await json(['hint'])).toEqual({
      version: 1,
      lab: 'memcached',
      rung: 1,
      of: 3,
      hint: expect.stringContaining('all three')
    })
    const refused = await quorate(['--json', 'check', '--explain'])
    expect(refused).toMatchObject({ code: 2, stdout: expect.not.stringContaining('"observed"') })
    // Only the first look at the cause needs a yes.
    for (const options of [['--yes'], []])
      expect((await quorate(['--json', 'check', '--explain', ...options])).stdout).toContain('"observed"')
    await build()
    expect(await showSymptom()).toMatchObject({ code: 0 })
    expect((await json(['check', '--experiments'])).challenge).toMatchObject({
      help: 2,
      isCauseNamed: true,
      complaints: [expect.any(String)],
      changes: expect.arrayContaining([expect.objectContaining({ place: '/etc/memcached.conf' })]),
      passedAt: expect.any(String),
      mistakes: expect.arrayContaining([expect.objectContaining({ script: expect.stringMatching(/\w/) })])
    })
  })

  it('counts no help while the controllers are stopped', async () => {
    await json(await repairCall())
    await json(['down'])
    expect(await quorate(['check', '--explain'])).toMatchObject({
      code: 3,
      stderr: expect.stringContaining('Not running')
    })
    expect(await quorate(['hint', '--yes'])).toMatchObject({ code: 3 })
    await json(['up', '--yes'])
    expect((await json(['challenge'])).challenge).toMatchObject({ help: 0 })
  })

  it('gives help with what is wrong now, although the last check has found something else', async () => {
    await json(['check'], 1)
    await build()
    await on(nodeNames[0], "sed -i '/dead_retry/d' /etc/nova/nova.conf")
    expect(await json(['hint', '--yes'])).toMatchObject({ hint: expect.stringContaining('Look on controller1.') })
    expect(await json(['hint', '--yes'])).toMatchObject({ rung: 2, hint: expect.stringContaining('dead_retry') })
    expect(await json(['hint', '--yes'])).toMatchObject({ rung: 3, task: 'lose-one' })
  })

  it('begins the next repair from a snapshot, and gives the homework back at its end', async () => {
    const next = await quorate([...(await repairCall()), '--again', '--yes'])
    expect(next).toMatchObject({ code: 0, stderr: expect.not.stringContaining('Solving') })
    await json(['challenge', '--give-up', '--yes'])
    await expectHomework()
    expect((await quorate(['challenge', '--review'])).stdout).toMatch(/The changed lines.*beside the reference/s)
  })

  it('has a complaint that `verify` proves', async () => {
    expect(await json(['verify', '--complaints', 'memcached/wrong-port', '--yes'])).toMatchObject({
      complaints: [{ mistake: 'wrong-port', verdict: 'proved' }]
    })
  })

  it('loses nothing when its start is killed', async () => {
    const starting = begin(await repairCall())
    await starting.saw('Breaking something')
    starting.child.kill('SIGKILL')
    await starting.done
    await expectHomework()
  })
})
