import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import type { NodeName } from '../../src/base/topology.ts'
import type { Controllers } from '../../src/engines/engine.ts'
import { gradeExamined, makeUnexamined } from '../../src/grading/hand-in/examine.ts'
import { needsControllers, planGrading, selectPartsToGrade } from '../../src/grading/hand-in/plan.ts'
import { runAllChecks } from '../../src/grading/hand-in/run-all-checks.ts'
import { tourWorkspaces } from '../../src/grading/hand-in/saved-state.ts'
import { collectSubmission } from '../../src/grading/hand-in/submit.ts'
import { loadSigningKey } from '../../src/grading/submission/key.ts'
import { packSubmission, unpackSubmission } from '../../src/grading/submission/seal.ts'
import { appendJournal, readJournal } from '../../src/progress/journal/journal.ts'
import { type Home, locateHome } from '../../src/progress/store/home.ts'
import { writeLearner } from '../../src/progress/store/learner.ts'
import {
  createManifest,
  getTestbedIdentity,
  type TestbedManifest,
  writeManifest
} from '../../src/progress/store/manifest.ts'
import type { Testbed } from '../../src/progress/store/testbed.ts'
import { openStudy, type Study } from '../../src/progress/study/study.ts'
import { withKeys } from '../course/with-grading.ts'
import { solved } from '../probes/recorded.ts'
import { Machines } from '../testbed/refusing.ts'
import { regraded } from './handed-in.ts'

/** Controllers that answer probes with what real ones printed, and on which every script succeeds. */
let home: Home
let machines: Machines
let manifest: TestbedManifest
let study: Study

const learner = { version: 1, seed: 'seed' } as const

/** Of the learner of every home: the course is read once. */
beforeAll(async () => {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-study-'))
  const own = locateHome({ QUORATE_HOME: folder })
  await writeLearner(own, learner)
  study = await openStudy(own, 'labs')
  await rm(folder, { recursive: true })
}, 60_000)
beforeEach(async () => {
  home = locateHome({ QUORATE_HOME: await mkdtemp(join(tmpdir(), 'quorate-examine-')) })
  machines = new Machines()
  manifest = createManifest('lxd', '10.99')
  await writeManifest(home, manifest)
  await writeLearner(home, learner)
  await appendJournal(home, { event: 'lab-created', id: manifest.id, engine: 'lxd', prefix: '10.99' })
})
afterEach(() => rm(home.folder, { recursive: true }))

const answer = (node: NodeName, script: string): string => {
  const nonce = /(?<nonce>[0-9a-f]{32}) exit/.exec(script)?.groups?.['nonce']
  const ownScripts = [...new Set(script.match(/\b(?:command|start)[a-p]{16}\.main\b/g))]
  const succeeded = ownScripts.map((name) => `${nonce} begin ${name}\n\n${nonce} end 0\n`).join('')
  if (nonce !== undefined) return succeeded + solved(node).replaceAll('a'.repeat(32), nonce)
  if (!script.includes('unpack "H*"')) return ''
  const file = (path: string, text: string) =>
    `file ${[path, '644 root:root', text].map((one) => Buffer.from(one).toString('hex')).join(' ')}\n`
  return file('/etc/nova/nova.conf', `password = ${study.values['dbPassword']}\ntoken = hunter2\n`)
}

const open = (): Testbed => {
  const bound = machines.bound(getTestbedIdentity(manifest))
  const controllers: Controllers = {
    ...bound,
    openChannel: async (node) => {
      const channel = await bound.openChannel(node)
      return {
        ...channel,
        ask: async (script, limits) => {
          const text = answer(node, script)
          return text === '' ? channel.ask(script, limits) : { kind: 'output', text }
        }
      }
    },
    exec: async (_node, command, options) => {
      // The steps that choose the victim of a fault have to name a controller.
      const stdout = /\$(?:first|second|third)/.test(command.join(' ')) ? 'controller2\n' : ''
      options?.onOutput?.('stdout', Buffer.from(stdout))
      return { exitCode: 0, stdout, stderr: '' }
    },
    withIdentity: () => controllers
  }
  return { home, manifest, controllers }
}

const job = { report: () => undefined, signal: new AbortController().signal }
const planFor = (...ids: string[]) => planGrading({ home, courseFolder: 'labs' }, ids)

describe('grading on the lab', () => {
  it('keeps its result before the rollback, whose failure is only a warning', async () => {
    machines.refuse = (call) => call.startsWith('restore')
    const seen: string[] = []
    await tourWorkspaces(open(), {
      plan: await planFor('memcached'),
      job,
      examine: async () => makeUnexamined(),
      finish: async () => seen.push(`kept after ${machines.calls.filter(machines.refuse).length} restores`),
      onRollbackError: ({ code }) => seen.push(code)
    })
    expect(seen).toEqual(['kept after 0 restores', 'engine-refused'])
  })

  it('looks before the state is put back, writes down what it saw, and what is handed in fits', async () => {
    const plan = await planFor('memcached')
    const startedAt = new Date().toISOString()
    const results = await tourWorkspaces(open(), {
      plan,
      job,
      examine: (testbed, stop, saved) => runAllChecks(testbed, { ...stop, locale: 'en', job, startedAt }, saved),
      finish: async (all) => all,
      onRollbackError: () => expect.unreachable()
    })
    const checks = results[0]?.report.labs[0]?.checks ?? []
    expect(checks.filter(({ outcome }) => outcome === 'pass').length).toBeGreaterThan(5)
    expect(machines.calls.filter((call) => call.startsWith('restore'))).toHaveLength(3)
    const events = (await readJournal(home)).map(({ event }) => event)
    expect(events).toEqual(['lab-created', 'snapshot-saved', 'checked', 'snapshot-restored', 'snapshot-deleted'])

    const grade = await gradeExamined(home, plan, results)
    const submission = await collectSubmission({ home, student: 's', plan, results, grade })
    expect(submission.files.controller1).toEqual([
      { path: '/etc/nova/nova.conf', text: 'password = {{dbPassword}}\ntoken = ***\n' }
    ])
    const opened = unpackSubmission(packSubmission(submission, await loadSigningKey(home)))
    if (typeof opened === 'string') throw new Error(opened)
    expect(opened.isSigned).toBe(true)
    const again = await regraded(opened.submission)
    // It was made now, not when the recordings of other tests were.
    const codes = again.findings
      .map(({ code }) => code)
      .filter((code) => code !== 'time-future' && code !== 'labs-missing')
    expect(codes).toEqual([])
    expect(again.grade.credit).toBe(grade.credit)
  })

  it('signs with one key, made once', async () => {
    const [one, other] = await Promise.all([loadSigningKey(home), loadSigningKey(home)])
    expect(one.equals(other)).toBe(true)
    expect(one.equals(await loadSigningKey(home))).toBe(true)
  })

  it('of questions and drills needs no controllers, and can name any part that counts', () => {
    const course = withKeys(study.course, { grading: { hintCost: 0, challenges: { points: { 'ntp.build': 5 } } } })
    const needs = (name: string) => needsControllers(course, selectPartsToGrade(course, [name]))
    expect(['concepts', 'drills', 'patch-night', 'ntp', 'ntp.build'].map(needs)).toEqual([
      false,
      false,
      false,
      true,
      true
    ])
    for (const name of ['ntp.repair', 'power'])
      expect(() => needs(name)).toThrow(expect.objectContaining({ code: 'lab-ungraded' }))
    expect(() => needs('ntp.biuld')).toThrow(expect.objectContaining({ code: 'lab-unknown' }))
  })
})
