// The proof of the course: today's checks, diagnoses and scoring over what real controllers printed.

import { afterAll, describe, expect, it } from 'vitest'
import { getCheckName } from '../../../src/authoring/proofs/proofs.ts'
import { nameRehearsal, planRehearsals } from '../../../src/authoring/proofs/prove-drills.ts'
import { replayRehearsal } from '../../../src/authoring/proofs/recording/replay-drill.ts'
import { type LabReplay, replayLab } from '../../../src/authoring/proofs/recording/replay-lab.ts'
import { countStatuses, type RecordingStatus } from '../../../src/authoring/proofs/recording/status.ts'
import { listMistakes } from '../../../src/authoring/proofs/states.ts'
import { listRecordedTargets, selectLabs, type Target } from '../../../src/authoring/proofs/targets.ts'
import { remember } from '../../../src/base/remember.ts'
import type { CheckReport, LabResult } from '../../../src/checks/judge/outcome.ts'
import { findCheckToHelp, listHelpSteps } from '../../../src/checks/wording/help-steps.ts'
import { formatFullReport } from '../../../src/cli/check/check-text.ts'
import { formatProof } from '../../../src/cli/check/proof-text.ts'
import { listRepairs } from '../../../src/course/challenge/repairs.ts'
import { loadDrills } from '../../../src/course/drills/read.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { createPaint } from '../../../src/render/terminal/paint.ts'
import { loadSharedCourse } from '../../support/shared-course.ts'
import { findSystemctlAdvice, findUnitsOfPacemaker, listAdvice } from './advice.ts'
import { plainPage } from './copy.ts'
import { firstEvidence } from './first-evidence.ts'
import { expectOneScreen } from './one-screen.ts'
import { rightSetupsOf } from './right-setups.ts'

const course = await loadSharedCourse('labs')
const targets = await listRecordedTargets(course, selectLabs(course, []))
const rehearsals = (await loadDrills(course)).all.flatMap((drill) => planRehearsals(drill, 1, 'seed'))

const terminal = { messages: en, locale: 'en', columns: 80, paint: createPaint(false, true) } as const
const asReport = (result: LabResult): CheckReport => ({ ...result, durationMs: 0, labs: [result] })

const replays = new Map<Target, Promise<LabReplay>>()

/** Each recording is replayed, and compared with the right setups, once for all tests. That is most of their time. */
const replayOf = (target: Target): Promise<LabReplay> =>
  replays.getOrInsertComputed(target, async () => {
    const replay = await replayLab(course, target.lab, { ...target, locale: 'en' })
    const all = replay.all.map((recording) => ({
      ...recording,
      comparedWith: remember(recording.comparedWith, () => '')
    }))
    return { ...replay, all }
  })

/**
 * A container has no clock, kernel or disk of its own, so no proof can make these states. `test/checks/judge` shows them with
 * real output in which one line is changed.
 */
const notRecorded = ['chrony.clock-neglected', 'corosync.small-buffers', 'host.disk-full']

describe('the recordings of the course', () => {
  const statuses: RecordingStatus[] = []
  afterAll(() => void process.stdout.write(`${en.recordings.counts(countStatuses(statuses))}\n`))

  it('cover on Debian 12 all labs that README promises there', () => {
    expect(targets.flatMap(({ lab, release }) => (release === 12 ? lab.id : []))).toEqual([
      'lab-tour',
      'ntp',
      'memcached',
      'galera',
      'rabbitmq',
      'pacemaker',
      'haproxy'
    ])
  })

  it.each(targets.map((target) => [target.lab.id, target.release, target] as const))(
    'are fresh or carried, and have the right results for %s on Debian %i',
    async (id, _release, target) => {
      const { proof, unrecorded, all } = await replayOf(target)
      statuses.push(...all.map(({ status }) => status))
      const faults = unrecorded.map((one) => `${one.state}: ${en.recordings.fault(one)}`)
      expect(faults, `Record it again: npm run prove -- ${id}`).toEqual([])
      const lines = formatProof(plainPage, proof).split('\n')
      expect(proof.ok, lines.filter((line) => !line.startsWith('  ok')).join('\n')).toBe(true)
    }
  )

  it.each(targets.filter(({ release }) => release === 13).map((target) => [target.lab.id, target] as const))(
    'show the reviewed evidence first for each mistake of %s',
    async (id, target) => {
      const text = firstEvidence(target.lab, (await replayOf(target)).all, await rightSetupsOf(target.lab.id))
      await expect(text).toMatchFileSnapshot(`first-evidence/${id}.txt`)
    }
  )

  it.each(
    targets
      .filter(({ lab, release }) => lab.repairs && release === 13)
      .map((target) => [target.lab.id, target] as const)
  )('give help with a command and a cause for each repair of %s', async (_, target) => {
    const { lab } = target
    const right = await rightSetupsOf(lab.id)
    const wanted = listRepairs(lab).flatMap(({ name, release = 13 }) => (release === 13 ? name : []))
    const helped = (await replayOf(target)).all.flatMap(({ states, comparedWith }) => {
      const repairs = listMistakes(lab, states).filter(({ name }) => wanted.includes(name))
      const checks = repairs.length === 0 ? [] : comparedWith(right).checks
      return repairs.flatMap(({ name, fails }) => {
        const own = checks.filter(({ id }) => fails.includes(getCheckName(id)))
        const check = findCheckToHelp({ kind: 'repair', lastSteps: new Map() }, own)
        const steps = check ? listHelpSteps(check, terminal).map(({ step }) => step) : []
        return steps.slice(-2).join() === 'command,causes' ? name : []
      })
    })
    expect(helped.toSorted()).toEqual(wanted.toSorted())
  })

  const statesOf = async (id: string) =>
    (await Promise.all(targets.filter(({ lab, release }) => lab.id === id && release === 13).map(replayOf))).flatMap(
      ({ all }) => all
    )

  it.each(targets.filter(({ release }) => release === 13).map((target) => [target.lab.id, target] as const))(
    'fit 80x24 for each mistake of %s, with the reviewed evidence in the first three rows of the failure',
    async (_, target) => expectOneScreen(target.lab, (await replayOf(target)).all, 'en')
  )

  it('advise no systemctl for a unit that Pacemaker runs', { timeout: 300_000 }, async () => {
    const owned = new Set<string>()
    for (const target of targets.filter(({ release }) => release === 13)) {
      const units = await findUnitsOfPacemaker(course, target.lab)
      if (units.length === 0) continue
      const advice = await listAdvice(target.lab, (await replayOf(target)).all)
      expect.soft(findSystemctlAdvice(advice, units), target.lab.id).toEqual([])
      for (const unit of units) owned.add(unit)
    }
    expect([...owned].sort()).toEqual(['cinder-volume', 'haproxy', 'lab-volume', 'mariadb', 'rabbitmq-server'])
    // A diagnosis may be shown in any lab.
    const diagnoses = course.diagnoses.flatMap(({ message, look = '' }) => [...Object.values(message), look])
    expect(findSystemctlAdvice(diagnoses, [...owned])).toEqual([])
  })

  it('say in words what the scripts of checks have found, and show no script cut off', async () => {
    const texts = [...(await statesOf('capstone')), ...(await statesOf('recovery'))].map(({ result, values }) =>
      formatFullReport({ ...terminal, columns: 400, verbose: true }, asReport(result), course.labs, values)
    )
    const all = texts.join('\n')
    expect(all).toMatch(/found {3}the customer's login at the VIP: fails with «ERROR \d+/)
    expect(all).toMatch(/found {3}the archive of this controller in the store: .*\n +needed {2}ok/)
    expect(all).not.toMatch(/the script of the check|exit code: |\$ .*…$/m)
  })

  it('show every diagnosis that a container can have', { timeout: 300_000 }, async () => {
    const checks = (await Promise.all(targets.map(replayOf))).flatMap(({ replayed }) =>
      replayed.flatMap(({ result }) => result.checks)
    )
    const shown = new Set(checks.flatMap(({ diagnoses = [] }) => diagnoses.map(({ code }) => code)))
    expect(course.diagnoses.flatMap(({ code }) => (shown.has(code) ? [] : code)).sort()).toEqual(notRecorded)
  })

  it.each(rehearsals.map((rehearsal) => [nameRehearsal(rehearsal), rehearsal] as const))(
    'are fresh or carried, and have the right result for the repair %s',
    async (name, rehearsal) => {
      const { ok, unrecorded, recorded } = await replayRehearsal(course, rehearsal)
      if (recorded) statuses.push(recorded.status)
      expect(unrecorded, `Record it again: npm run prove -- ${rehearsal.drill.id}`).toBeUndefined()
      expect(ok, `See why: npm start -- drill verify --replay ${name}`).toBe(true)
    }
  )
})
