import { expect, it } from 'vitest'
import { addDifferences } from '../../../src/authoring/proofs/check-state.ts'
import { readLabRecording, restoreSetting } from '../../../src/authoring/proofs/recording/replay-lab.ts'
import type { CheckResult } from '../../../src/checks/judge/outcome.ts'
import { listDifferences } from '../../../src/grading/submission/error-output.ts'
import type { RawSetup } from '../../../src/probes/setup/setup.ts'
import { requireCourseLab } from '../../../src/progress/study/study.ts'
import { readRightSetups } from '../../../src/testbed/explaining/right-setups.ts'
import { original } from '../../authoring/proofs/copy.ts'

const lab = requireCourseLab(original, 'keystone')
const recording = (await readLabRecording(original, lab, 13, 'solved'))!
const right = await readRightSetups(original, lab, 13)
const isOwnFile = ([, path = '']: readonly string[]) => /^\/etc\/(?:default\/keystone|keystone\/.*\.d\/)/.test(path)

/** The places that are blamed on controller1 while only it has Keystone's files. */
const blamed = (change: (text: string) => string) => {
  const { nodes } = recording.description!
  const without = (raw: RawSetup) => raw.filter((line) => !isOwnFile(line))
  const raw = {
    controller1: nodes.controller1.map((line) => (isOwnFile(line) ? line.with(3, change(line[3] ?? '')) : line)),
    controller2: without(nodes.controller2),
    controller3: without(nodes.controller3)
  }
  const score = { outcome: 'fail', points: 0, possible: 1 } as const
  const failedOn = ['controller2', 'controller3'] as const
  const check: CheckResult = { ...score, id: 'keystone.database', task: 'three', title: '', durationMs: 0, failedOn }
  const result = { ...score, id: lab.id, checks: [check] }
  const [explained] = addDifferences(restoreSetting(original, recording, 'en'), lab, result, raw, right).checks
  return listDifferences(explained?.findings ?? [])
    .filter(({ node }) => node === 'controller1')
    .map(({ place }) => place)
}

it('a controller that has right files before the two others is not blamed for them', () =>
  expect(blamed(String)).toEqual([]))

it('it is still shown with a line that no right setup has', () =>
  expect(blamed((text) => text.replace('max_retries = -1', 'max_retries = 1'))).toHaveLength(1))
