import { describe, expect, it } from 'vitest'
import { en } from '../../../src/i18n/en/index.ts'
import { appendJournal } from '../../../src/progress/journal/journal.ts'
import type { JournalEvent } from '../../../src/progress/journal/journal-line.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { ensureLearner } from '../../../src/progress/store/learner.ts'
import { createManifest, writeManifest } from '../../../src/progress/store/manifest.ts'
import { courseWorkspace, makeWorkspaceId } from '../../../src/progress/store/workspace-id.ts'
import { openStudy, requireCourseLab } from '../../../src/progress/study/study.ts'
import { type ChangeRequest, planChange } from '../../../src/testbed/rollback/plan.ts'
import { describeChange } from '../../../src/testbed/rollback/question.ts'
import type { StartKind } from '../../../src/testbed/rollback/way-to-start.ts'
import { folderWith } from '../../support/folder.ts'
import { loadSharedCourse } from '../../support/shared-course.ts'

const course = await loadSharedCourse('labs')
const machine = { machineId: 'a', hostName: 'b', services: [], health: {} }
const machines = { controller1: machine, controller2: machine, controller3: machine }

const checked = (lab: string, ids: readonly string[]): JournalEvent => ({
  event: 'checked',
  lab,
  outcome: 'pass',
  points: 0,
  possible: 0,
  checks: Object.fromEntries(ids.map((id) => [id, 'pass']))
})
const done = (lab: string) =>
  checked(
    lab,
    requireCourseLab(course, lab).checks.map(({ id }) => id)
  )
const restored = (name: string): JournalEvent => ({ event: 'snapshot-restored', name })

/**
 * Plans in the course, whose snapshots say nothing of themselves, as in a released version. A text is the name of a saved one.
 * From a `went-to` on, the history is that of the parked workspace of that lab.
 */
const planAfter = async (request: ChangeRequest, ...history: readonly (JournalEvent | string)[]) => {
  const home = locateHome({ QUORATE_HOME: folderWith({}) })
  let workspace = courseWorkspace
  const events = ['untouched', ...history].map((item): JournalEvent => {
    const event: JournalEvent = typeof item === 'string' ? { event: 'snapshot-saved', name: item } : item
    if (event.event === 'went-to') workspace = makeWorkspaceId('lab', event.lab)
    return { ...event, workspace }
  })
  const snapshotsOf = (id: string) =>
    events
      .flatMap((event) => (event.event === 'snapshot-saved' && event.workspace === id ? event.name : []))
      .map((name) => ({
        name,
        key: name,
        createdAt: new Date(Date.now() - 24 * 60_000).toISOString(),
        machines,
        lab: /^(.*)\/(?:start|done)/.exec(name)?.[1]
      }))
  const parked = workspace === courseWorkspace ? [] : [{ id: workspace, snapshots: snapshotsOf(workspace) }]
  await ensureLearner(home)
  await writeManifest(home, { ...createManifest('lxd', '10.77'), snapshots: snapshotsOf(courseWorkspace), parked })
  await appendJournal(home, ...events)
  const study = await openStudy({ ...home, cache: '.cache/test-courses' }, 'labs')
  const plan = planChange({ study, holds: study.timeline.present }, request)
  const { lines } = describeChange(plan, { messages: en, locale: 'en' })
  return { way: [plan.base?.name, ...plan.solving.map(({ lab }) => lab.id)], text: lines.join('\n') }
}
const to = (lab: string, how: StartKind = 'earlier') => ({ kind: 'start', lab, how }) as const
const wayAfter = async (...call: Parameters<typeof planAfter>) => (await planAfter(...call)).way

describe('the way to where a lab starts', () => {
  it('begins where the labs before it were passed', async () => {
    expect(await wayAfter(to('memcached'), done('lab-tour'), 'ntp/start', done('ntp'), 'ntp/done')).toEqual([
      'ntp/done'
    ])
  })

  it('solves all earlier labs, or with --needed only those that the lab needs', async () => {
    expect(await planAfter(to('galera'))).toMatchObject({
      way: ['untouched', 'lab-tour', 'ntp', 'memcached'],
      text: expect.stringContaining('earn no points in this state')
    })
    expect(await wayAfter(to('haproxy', 'needed'))).toEqual(['untouched', 'galera', 'pacemaker'])
  })

  it('does not believe the name of a snapshot', async () => {
    expect(await wayAfter(to('keystone'), 'galera/start')).toContain('memcached')
    const others = ['galera', 'rabbitmq', 'pacemaker', 'haproxy'].map(done)
    expect(await wayAfter(to('keystone'), ...others, 'keystone/start')).toEqual(['keystone/start', 'memcached'])
  })

  it('passes over a start from an early look, and over snapshots with work on the lab itself', async () => {
    const history = ['memcached/start', done('ntp'), 'ntp/done', done('memcached'), done('galera'), 'galera/done']
    const { way, text } = await planAfter(to('memcached', 'reset'), ...history)
    expect(way).toEqual(['ntp/done'])
    expect(text.match(/(?<=^ {2})\w+(?=: all work)/gm)).toEqual(['memcached', 'galera'])
  })

  it("goes on from the learner's own work, also if no snapshot has it or it was rolled back", async () => {
    expect(await wayAfter(to('haproxy', 'needed'), done('galera'))).toEqual([undefined, 'pacemaker'])
    expect(await wayAfter(to('haproxy', 'needed'), done('galera'), 'mine', restored('untouched'))).toEqual([
      'mine',
      'pacemaker'
    ])
  })

  it('never begins at a saved exam', async () => {
    expect(await wayAfter(to('haproxy', 'needed'), done('galera'), 'midterm/end', restored('untouched'))).toContain(
      'untouched'
    )
  })
})

describe('a standalone lab', () => {
  it("starts on untouched controllers with the labs that it needs, and never from the learner's own work", async () => {
    expect(await wayAfter(to('capstone'), done('galera'), 'galera/done')).toEqual(['untouched'])
    expect(await wayAfter(to('takeover'), done('capstone'), 'capstone/done')).toEqual(['untouched', 'capstone'])
  })

  it('says that the tasks that were not passed earn nothing in its state', async () => {
    const { text } = await planAfter(to('two-nodes'), done('galera'))
    expect(text).toContain('earn no points in this state')
    expect((await planAfter(to('two-nodes'), done('galera'), done('pacemaker'))).text).not.toContain('earn no points')
  })

  it('is no base for other labs', async () => {
    const history = [{ event: 'went-to', lab: 'capstone' } as const, done('galera'), 'mine', 'capstone/done']
    expect(await wayAfter(to('haproxy', 'needed'), ...history)).toEqual(['untouched', 'galera', 'pacemaker'])
  })
})

it('`solve` says that its work earns nothing in this state, unless the learner has earned the task', async () => {
  const request = { kind: 'solve', lab: 'memcached', task: 'install' } as const
  expect((await planAfter(request)).text).toContain('After a rollback, your own work on them counts')
  expect((await planAfter(request, done('memcached'))).text).not.toContain('earn no points')
})

describe('the question before a restore', () => {
  const restore = { kind: 'restore', name: 'untouched' } as const

  it('says how old the snapshot is', async () => {
    expect((await planAfter(restore, done('ntp'))).text).toContain('It was saved 24 minutes ago.')
  })

  it('says why a lab has fewer points now than the learner has seen', async () => {
    const failing = { ...checked('ntp', []), checks: { source: 'fail' } } as JournalEvent
    expect((await planAfter(restore, done('ntp'))).text).not.toContain('passed before')
    expect((await planAfter(restore, done('ntp'), failing)).text).toContain(
      'Some checks of ntp that have passed before'
    )
  })
})
