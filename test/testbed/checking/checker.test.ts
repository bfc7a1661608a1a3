import { expect, it, vi } from 'vitest'
import type { Channel, Controllers } from '../../../src/engines/engine.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { createManifest, getTestbedIdentity } from '../../../src/progress/store/manifest.ts'
import { openStudy, requireCourseLab } from '../../../src/progress/study/study.ts'
import { openChecker } from '../../../src/testbed/checking/checker.ts'
import { folderWith } from '../../support/folder.ts'

vi.mock('../../../src/engines/host-slowness.ts', () => ({ getHostSlowness: () => 1, maxSlowness: 100 }))

it.each([
  [['recovery'], 2],
  [['keystone', 'recovery'], 2],
  // Their first try already has 5/3 of the usual limits, so the second has four times the usual ones.
  [['galera', 'haproxy', 'keystone', 'recovery', 'maintenance'], 2.4]
])('after a time-out, the probes of %j get %d times as long', async (ids, factor) => {
  const home = locateHome({ QUORATE_HOME: folderWith({}) })
  const [study, manifest] = [await openStudy(home, 'labs'), createManifest('lxd', '10.77')]
  const limits: number[] = []
  const ask: Channel['ask'] = async (script, { milliseconds }) => {
    if (!script.includes('TIMEFORMAT')) limits.push(milliseconds)
    return { kind: 'silent', reason: 'time-out' }
  }
  const controllers = {
    identity: getTestbedIdentity(manifest),
    stateOf: async () => 'running',
    openChannel: async () => ({ ask, [Symbol.dispose]: () => undefined })
  } as unknown as Controllers
  const labs = ids.map((id) => requireCourseLab(study.course, id))
  const checker = openChecker({ home, manifest, controllers }, study, 'en')
  await checker.check(labs, { settle: true, signal: new AbortController().signal })
  expect(limits.map((limit) => limit / Math.min(...limits))).toEqual(
    [1, 1, 1, factor, factor, factor].map((ratio) => expect.closeTo(ratio))
  )
})
