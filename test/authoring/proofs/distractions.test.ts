// A proof has one mistake in a lab that is otherwise perfect. A learner has more, and must still read the same evidence first.

import { hash } from 'node:crypto'
import { expect, it } from 'vitest'
import { addDifferences } from '../../../src/authoring/proofs/check-state.ts'
import {
  readLabRecordings,
  replayRecording,
  restoreSetting
} from '../../../src/authoring/proofs/recording/replay-lab.ts'
import { remember } from '../../../src/base/remember.ts'
import type { LabResult } from '../../../src/checks/judge/outcome.ts'
import { describeFailure } from '../../../src/checks/wording/failure.ts'
import { findShownCheck } from '../../../src/cli/check/check-screen.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { loadSharedCourse } from '../../support/shared-course.ts'
import { type Draw, harmlessEdits, pick, type Setups, withHarmlessEdit, withOtherLab } from './distractions.ts'
import { rightSetupsOf } from './right-setups.ts'

const seed = process.env['QUORATE_DISTRACTION_SEED'] ?? '1'
const course = await loadSharedCourse('labs')

/** For each lab, the labs whose services it does not use. */
const unrelated: Readonly<Record<string, readonly string[]>> = {
  'lab-tour': ['ntp', 'memcached', 'galera', 'rabbitmq'],
  ntp: ['memcached', 'galera', 'rabbitmq', 'pacemaker'],
  memcached: ['ntp', 'galera', 'rabbitmq', 'pacemaker'],
  galera: ['ntp', 'memcached', 'rabbitmq', 'pacemaker'],
  rabbitmq: ['ntp', 'memcached', 'galera', 'pacemaker'],
  pacemaker: ['ntp', 'memcached', 'galera', 'rabbitmq'],
  haproxy: ['ntp', 'memcached', 'rabbitmq'],
  keystone: ['ntp'],
  monitoring: ['ntp'],
  recovery: ['ntp'],
  maintenance: ['ntp'],
  capstone: ['ntp'],
  takeover: ['ntp'],
  'two-nodes': ['ntp', 'memcached', 'rabbitmq'],
  ovn: ['ntp', 'memcached', 'galera', 'rabbitmq', 'pacemaker'],
  grow: ['ntp', 'memcached'],
  power: ['ntp', 'memcached', 'galera', 'rabbitmq'],
  volumes: ['ntp']
}

const labOf = (id: string) => course.labs.find((lab) => lab.id === id)!

/** The recording of a failed experiment has no description of the controllers, so it gets that of the solution. */
const mistakesOf = remember(async (id: string) => {
  const recordings = await readLabRecordings(course, labOf(id), 13)
  return [...recordings].flatMap(([name, recording]) => {
    const described = recording?.description ? recording : recordings.get('solved')
    const setups = described?.description?.nodes
    return name.startsWith('mistake') && recording && described && setups ? { name, recording, described, setups } : []
  })
}, String)

const hasFirewall = (setups: Setups): boolean =>
  Object.values(setups).some((rows) => rows.some(([word, rules]) => word === 'firewall' && rules !== ''))

const drawFor = (name: string): Draw => {
  let count = 0
  return (limit) => Number.parseInt(hash('sha256', `${seed} ${name} ${count++}`).slice(0, 8), 16) % limit
}

/** The check that the screen shows, and how its failure begins. An edit may move lines, so their numbers are left out. */
const beginningOf = ({ checks }: LabResult): string => {
  const shown = findShownCheck(checks)
  const [first] = shown === undefined ? [] : describeFailure(shown, { messages: en, locale: 'en' }).parts
  return JSON.stringify([shown?.id, first], (key, value) => (key === 'number' ? undefined : value))
}

it.each(Object.keys(unrelated))(
  'the first evidence in %s stays with harmless edits, and with mistakes in unrelated labs',
  async (id) => {
    const lab = labOf(id)
    const right = await rightSetupsOf(lab.id)
    const others = (await Promise.all((unrelated[id] ?? []).map(mistakesOf)))
      .flat()
      .filter((one) => one.described === one.recording)
    const mistakes = await mistakesOf(id)
    expect(mistakes).not.toEqual([])
    const changed: string[] = []
    for (const { name, recording, described, setups } of mistakes) {
      const { description: _, ...withoutSetups } = recording
      const { result } = await replayRecording(course, lab, withoutSetups, 'en')
      const setting = restoreSetting(course, described, 'en')
      const beginWith = (all: Setups) => beginningOf(addDifferences(setting, lab, result, all, right))
      const draw = drawFor(`${id} ${name}`)
      // Two mistakes in the one firewall of a controller are shown together.
      const other = pick(
        others.filter((one) => !(hasFirewall(setups) && hasFirewall(one.setups))),
        draw
      )!
      const moved = JSON.parse(JSON.stringify(other.setups).replaceAll(other.described.prefix, described.prefix))
      const edited = harmlessEdits.reduce((all, kind) => withHarmlessEdit(all, kind, draw), setups)
      const distracted = withOtherLab(edited, moved, (path) => path === '/etc/nova/nova.conf')
      const [alone, now] = [setups, distracted].map(beginWith)
      if (now !== alone)
        changed.push(`${name} with ${other.recording.lab}/${other.name}\n  alone: ${alone}\n  now:   ${now}`)
    }
    expect(changed).toEqual([])
  }
)
