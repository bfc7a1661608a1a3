import { expect, it } from 'vitest'
import type { CheckReport } from '../../../src/checks/judge/outcome.ts'
import type { CourseLab } from '../../../src/course/course.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { createManifest, getTestbedIdentity } from '../../../src/progress/store/manifest.ts'
import { openStudy, requireCourseLab } from '../../../src/progress/study/study.ts'
import { takeSecondLook } from '../../../src/testbed/explaining/second-look.ts'
import { folderWith } from '../../support/folder.ts'
import { Machines } from '../refusing.ts'

const hex = (text: string): string => Buffer.from(text).toString('hex')

/** The remarks on a passed `memcached` whose file has a line of the learner's own. */
const remarksOn = async (change: Partial<CourseLab>) => {
  const home = locateHome({ QUORATE_HOME: folderWith({}) })
  const manifest = createManifest('lxd', '10.77')
  const text = `file ${hex('/etc/memcached.conf')} ${hex('644 root:root')} ${hex('-R 25')}\nfirewall \n`
  const ask = async (script: string) => ({ kind: 'output', text: script.includes('dpkg-deb') ? '' : text }) as const
  const controllers = {
    ...new Machines().bound(getTestbedIdentity(manifest)),
    openChannel: async () => ({ ask, [Symbol.dispose]: () => undefined })
  }
  const study = await openStudy(home, 'labs')
  const lab = { ...requireCourseLab(study.course, 'memcached'), ...change }
  const score = { outcome: 'pass', points: 1, possible: 1 } as const
  const report: CheckReport = { ...score, durationMs: 0, labs: [{ ...score, id: lab.id, checks: [] }] }
  return (await takeSecondLook({ home, manifest, controllers }, study, [lab], report)).labs[0]?.remarks
}

it('a passed lab gets its remarks', async () => expect(await remarksOn({})).toMatchObject([{ line: '-R 25' }]))

it('an exam that is graded as one lab gets no second look', async () =>
  expect(await remarksOn({ id: 'midterm' })).toBeUndefined())

it('a lesson that cannot be read costs only the remarks', async () =>
  expect(await remarksOn({ folder: folderWith({}) })).toEqual([]))
