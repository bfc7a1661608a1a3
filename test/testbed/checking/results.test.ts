import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import type { CheckReport, Outcome } from '../../../src/checks/judge/outcome.ts'
import { appendJournal, readJournal } from '../../../src/progress/journal/journal.ts'
import { type Home, locateHome } from '../../../src/progress/store/home.ts'
import {
  createManifest,
  getTestbedIdentity,
  readManifest,
  writeManifest
} from '../../../src/progress/store/manifest.ts'
import { openStudy, requireCourseLab, type Study } from '../../../src/progress/study/study.ts'
import { isRepeat } from '../../../src/testbed/checking/repeats.ts'
import {
  makeCheckedEvent,
  noteResults,
  owesExperiments,
  type PassedLab
} from '../../../src/testbed/checking/results.ts'
import { withKeys } from '../../course/with-grading.ts'
import { Machines } from '../refusing.ts'

const course = 'test/fixtures/courses/small'

let home: Home
let machines: Machines
beforeEach(async () => {
  home = locateHome({ QUORATE_HOME: await mkdtemp(join(tmpdir(), 'quorate-results-')) })
  machines = new Machines()
  await writeManifest(home, createManifest('lxd', '10.77'))
})
afterEach(() => rm(home.folder, { recursive: true }))

const reportOf = (outcomes: Readonly<Record<string, Outcome>>): CheckReport => ({
  outcome: 'pass',
  points: 1,
  possible: 1,
  durationMs: 1,
  labs: Object.entries(outcomes).map(([id, outcome]) => ({
    id,
    outcome,
    points: 1,
    possible: 1,
    checks: [{ id: `${id}.one`, task: 'one', title: 'One', outcome, points: 1, possible: 1, durationMs: 1 }]
  }))
})

const note = async (outcomes: Readonly<Record<string, Outcome>>): Promise<readonly PassedLab[]> => {
  const manifest = (await readManifest(home)) ?? createManifest('lxd', '10.77')
  const open = { home, manifest, controllers: machines.bound(getTestbedIdentity(manifest)) }
  const job = { report: () => undefined, signal: new AbortController().signal }
  return noteResults(open, await openStudy(home, course), reportOf(outcomes), 'test', job)
}

const kept = async (): Promise<readonly string[]> => (await readManifest(home))?.snapshots.map(({ name }) => name) ?? []

const listRecorded = async (): Promise<readonly string[]> =>
  (await readJournal(home)).flatMap((line) => (line.event === 'checked' ? line.outcome : []))

describe('a result that repeats the last one', () => {
  it('is not recorded', async () => {
    for (const first of ['not-yet', 'not-yet', 'fail', 'fail', 'not-yet'] as const) await note({ first })
    expect(await listRecorded()).toEqual(['not-yet', 'fail', 'not-yet'])
  })

  it('is recorded after a rollback, because it is about other controllers then', async () => {
    await note({ first: 'fail' })
    await appendJournal(home, { event: 'snapshot-restored', name: 'untouched' })
    await note({ first: 'fail' })
    expect(await listRecorded()).toEqual(['fail', 'fail'])
  })

  it('is recorded on a desk after ten minutes, and as soon as a deadline has passed', async () => {
    await note({ first: 'fail' })
    const study = await openStudy(home, course)
    const [result] = reportOf({ first: 'fail' }).labs
    const inMinutes = (minutes: number): string => new Date(Date.now() + minutes * 60_000).toISOString()
    const grading = { hintCost: 0, late: { due: inMinutes(2), perDay: 10, most: 50, labs: {} } }
    const withDeadline = { ...study, course: withKeys(study.course, { grading }) }
    const isLeftOut = (of: Study, minutes: number): boolean =>
      result !== undefined && isRepeat(of, makeCheckedEvent(result), inMinutes(minutes))
    expect(isLeftOut(withDeadline, 11)).toBe(true)
    vi.stubEnv('QUORATE_GATE', '/run/gate')
    onTestFinished(() => void vi.unstubAllEnvs())
    expect([isLeftOut(study, 3), isLeftOut(study, 11)]).toEqual([true, false])
    expect([isLeftOut(withDeadline, 1), isLeftOut(withDeadline, 3)]).toEqual([true, false])
  })
})

describe('results', () => {
  it('keep the state of the controllers the first time that a lab is passed', async () => {
    expect(await note({ first: 'fail' })).toEqual([])
    expect(await kept()).toEqual([])
    expect(await note({ first: 'pass' })).toEqual([{ id: 'first', isKept: true }])
    expect(await note({ first: 'pass' })).toEqual([])
    expect(await kept()).toEqual(['first/done'])
  })

  it('keep it for the last lab only where several are passed at one look, whatever their order', async () => {
    expect(await note({ second: 'pass', first: 'pass' })).toEqual([
      { id: 'second', isKept: true },
      { id: 'first', isKept: false }
    ])
    expect(await kept()).toEqual(['second/done'])
  })

  it('let a lab be passed also where the state cannot be kept, and say so', async () => {
    machines.refuse = (call) => call.startsWith('save')
    expect(await note({ first: 'pass' })).toEqual([{ id: 'first', isKept: false }])
    expect(await kept()).toEqual([])
    expect((await openStudy(home, course)).progress.get('first')?.state).toBe('passed')
  })
})

it('a lab that needs its experiments is not passed by its other checks alone', async () => {
  const study = await openStudy(home, 'labs')
  const ids = requireCourseLab(study.course, 'monitoring').checks.map(({ id }) => `monitoring.${id}`)
  const owes = (lab: string, passing: readonly string[]) =>
    reportOf({ [lab]: 'pass' }).labs.some((result) =>
      owesExperiments(study, {
        ...result,
        checks: result.checks.flatMap((check) => passing.map((id) => ({ ...check, id })))
      })
    )
  expect(owes('monitoring', ids.slice(0, -1))).toBe(true)
  expect(owes('monitoring', ids)).toBe(false)
  expect(owes('galera', [])).toBe(false)
})
