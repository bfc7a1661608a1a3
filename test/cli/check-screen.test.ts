import { describe, expect, it } from 'vitest'
import { readLabRecordings, replayRecording } from '../../src/authoring/proofs/recording/replay-lab.ts'
import { remember } from '../../src/base/remember.ts'
import { buildTopology } from '../../src/base/topology.ts'
import { removeSpace } from '../../src/checks/causes/words.ts'
import type { CheckReport, CheckResult, LabResult } from '../../src/checks/judge/outcome.ts'
import { formatClosing } from '../../src/cli/check/check-closing.ts'
import { formatScreen } from '../../src/cli/check/check-screen.ts'
import { formatFullReport } from '../../src/cli/check/check-text.ts'
import { drawValues } from '../../src/course/variables.ts'
import { loadMessages } from '../../src/i18n/locale.ts'
import { createPaint } from '../../src/render/terminal/paint.ts'
import { deviates, differs, logs } from '../checks/wording/plain.ts'
import { loadSharedCourse } from '../support/shared-course.ts'

const course = await loadSharedCourse('labs')
const columns = 80
const context = {
  messages: await loadMessages('en'),
  locale: 'en',
  columns,
  rows: 24,
  paint: createPaint(false, true)
} as const

const replay = remember(async (id: string) => {
  const lab = course.labs.find((one) => one.id === id)
  if (lab === undefined) throw new Error(`no lab ${id}`)
  const recordings = [...(await readLabRecordings(course, lab, 13)).values()].filter((one) => one !== undefined)
  return Promise.all(recordings.map((recording) => replayRecording(course, lab, recording, 'en')))
}, String)

const asReport = (result: LabResult): CheckReport => ({ ...result, durationMs: 0, labs: [result] })

describe('the report of check in a terminal', { timeout: 120_000 }, () => {
  it('passes over a failure that nothing explains, for one that has a cause', async () => {
    const red = (await replay('memcached')).find(({ result }) => result.checks.some(({ diagnoses }) => diagnoses))
    const explained = red?.result.checks.find(({ diagnoses }) => diagnoses)
    if (red === undefined || explained === undefined) throw new Error('the recordings lack a diagnosis')
    const { id, task, outcome, points, possible, durationMs } = explained
    const consequence = { id, task, outcome, points, possible, durationMs, title: 'A consequence' }
    const report = asReport({ ...red.result, checks: [consequence, explained] })
    const text = formatScreen(context, report, course.labs, red.values)
    expect(removeSpace(text.split('FAILED')[1]!)).toContain(removeSpace(explained.title))
  })

  it('also counts the difference from the right setups as an explanation', () => {
    const failed = { task: 'listen', outcome: 'fail', points: 0, possible: 1, durationMs: 0 } as const
    const findings = [deviates('controller1', '/etc/memcached.conf', ['-p 11212'])]
    const checks = [
      { ...failed, id: 'memcached.consequence', title: 'A consequence' },
      { ...failed, id: 'memcached.port', title: 'The port', findings }
    ]
    const report = asReport({ ...failed, id: 'memcached', checks })
    const values = drawValues(course.file.variables, 'seed', buildTopology('10.77'))
    expect(formatScreen(context, report, course.labs, values)).toContain('-p 11212')
  })

  it('prefers a stopped unit to the right lines of a service that waits for it', () => {
    const failed = { task: 'broker', outcome: 'fail', points: 0, possible: 1, durationMs: 0 } as const
    const options = [
      { node: 'controller1', file: '/etc/rabbitmq/rabbitmq.conf', lines: ['1: log.level = info'] }
    ] as const
    const findings = [logs('controller3', 'Stopped pacemaker.service')]
    const checks = [
      { ...failed, id: 'grow.brokers', title: 'The brokers', options },
      { ...failed, id: 'grow.nodes', title: 'The nodes', findings }
    ]
    const values = drawValues(course.file.variables, 'seed', buildTopology('10.77'))
    const screen = formatScreen(context, asReport({ ...failed, id: 'grow', checks }), course.labs, values)
    expect([screen.includes('Stopped pacemaker'), screen.includes('rabbitmq.conf')]).toEqual([true, false])
  })

  it('shows what the task under way needs, unless a later task has a mistake', () => {
    const common = { points: 0, possible: 1, durationMs: 0 } as const
    const mismatches = [{ name: 'package', found: [{ value: 'not installed', nodes: ['controller3'] }] }] as const
    const findings = [deviates('controller3', '/etc/nova/nova.conf', [], ['[DEFAULT] transport_url'])]
    const open = {
      ...common,
      id: 'rabbitmq.running',
      task: 'install',
      title: 'It runs',
      outcome: 'not-yet',
      mismatches
    } as const
    const later = {
      ...common,
      id: 'rabbitmq.all-brokers',
      task: 'access',
      title: 'All brokers',
      outcome: 'fail',
      findings
    } as const
    const values = drawValues(course.file.variables, 'seed', buildTopology('10.77'))
    const screenOf = (...checks: CheckResult[]) =>
      formatScreen(context, asReport({ ...common, id: 'rabbitmq', outcome: 'fail', checks }), course.labs, values)
    const screen = screenOf({ ...open, state: 'under-way' }, { ...later, state: 'not-begun' })
    expect(screen).toMatch(/under way .*not begun .*not installed/s)
    expect(screen).not.toContain('nova.conf')
    expect(screenOf({ ...open, state: 'under-way' }, { ...later, state: 'failed' })).toContain('nova.conf')
  })

  it('says what is missing where the next check is not begun', () => {
    const open = { task: 'install', outcome: 'not-yet', points: 0, possible: 2, durationMs: 0 } as const
    const mismatches = [{ name: 'package', found: [{ value: 'not installed', nodes: ['controller2'] }] }] as const
    const checks = [{ ...open, id: 'memcached.running', title: 'It runs', mismatches }]
    const values = drawValues(course.file.variables, 'seed', buildTopology('10.77'))
    const screen = formatScreen(context, asReport({ ...open, id: 'memcached', checks }), course.labs, values)
    expect(screen).toContain('package: not installed (controller2)')
  })

  it('shows the best place, and all of them with --verbose', async () => {
    const red = (await replay('memcached')).find(({ result }) => result.outcome === 'fail')
    const failed = red?.result.checks.find(({ outcome }) => outcome === 'fail')
    if (red === undefined || failed === undefined) throw new Error('the recordings lack a failure')
    const findings = ['a', 'b', 'c', 'd'].map((name) => differs('controller3', `/etc/${name}`, ['a new line']))
    const { id, task, title, outcome, points, possible, durationMs } = failed
    const checks = [{ id, task, title, outcome, points, possible, durationMs, findings }]
    const count = (verbose: boolean) =>
      formatFullReport({ ...context, verbose }, asReport({ ...red.result, checks }), course.labs, red.values).match(
        /a new line/g
      )
    expect([count(false)?.length, count(true)?.length]).toEqual([1, 4])
  })

  it('shows the same error output of three controllers once', async () => {
    const red = (await replay('memcached')).find(({ result }) => result.outcome === 'fail')
    if (red === undefined) throw new Error('the recordings lack a failure')
    const nodes = ['controller1', 'controller2', 'controller3'] as const
    const findings = nodes.map((node) => logs(node, 'failed to listen'))
    const failed = red.result.checks.filter(({ outcome }) => outcome === 'fail').slice(0, 1)
    const report = asReport({ ...red.result, checks: failed.map((check) => ({ ...check, findings })) })
    expect(formatFullReport(context, report, course.labs, red.values).match(/failed to listen/g)).toHaveLength(1)
  })
})

describe('the closing line', () => {
  const failed = {
    id: 'memcached.running',
    task: 'install',
    title: 'It runs',
    outcome: 'fail',
    points: 0,
    possible: 1,
    durationMs: 0
  } as const
  const underWay = { kind: 'change', message: 'a service has changed a moment ago' } as const
  const findings = [differs('controller1', '/etc/a', ['a = 1'])]
  const closing = (check: LabResult['checks'][number], isOverloaded: boolean) =>
    formatClosing(context, asReport({ ...failed, id: 'memcached', checks: [check] }), {
      labs: course.labs,
      isOverloaded
    })

  it('advises waiting only while no mistake is known', () => {
    expect(closing({ ...failed, underWay }, false)).toContain('--watch')
    expect(closing({ ...failed, underWay, findings }, false)).toContain('--verbose')
  })

  it('blames an overloaded machine only while no mistake is known', () => {
    expect(closing({ ...failed, outcome: 'error' }, true)).toContain('overloaded')
    expect(closing({ ...failed, findings }, true)).toContain('--verbose')
  })
})
