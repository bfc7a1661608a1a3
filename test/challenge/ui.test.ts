import { expect, it } from 'vitest'
import type { ChallengeKind } from '../../src/course/challenge/kinds.ts'
import { factChecksOf } from '../../src/course/course.ts'
import { loadCourse } from '../../src/course/load/loader.ts'
import { listChallengeRuns } from '../../src/lab/store/challenges.ts'
import { appendJournal, readJournal } from '../../src/lab/store/journal.ts'
import { readPlaces } from '../../src/lab/store/places.ts'
import { requireCourseLab } from '../../src/lab/study/study.ts'
import { Window } from '../tui/window.ts'
import { enterChallenge, passed, scored } from './runs.ts'

const lab = requireCourseLab(await loadCourse('labs'), 'memcached')
const allPass = Object.fromEntries(factChecksOf(lab).map(({ id }) => [id, 'pass' as const]))

const openWithFailure = async (kind: ChallengeKind, pause = 500) => {
  const prepare = (home: Window['home']) =>
    enterChallenge(home, 'memcached', kind, kind === 'repair' ? ['loopback'] : [])
  const window = await Window.open({ lab: 'memcached', course: 'shipped', prepare, pause })
  window.machines.outcomes = { ...allPass, 'management-address': 'fail' }
  window.machines.more = {
    observed: 'only loopback',
    diagnoses: [{ code: 'memcached.loopback', message: 'The true cause.' }]
  }
  return window
}

const helpOf = async ({ home }: Window) => listChallengeRuns(await readJournal(home))[0]?.help

it('a build shows its sheet and which checks pass, and the cause only after a yes', async () => {
  const window = await openWithFailure('build')
  await window.shows('Sheet', 'A shared cache for the API services', '✔ Install memcached')
  window.press('\r')
  await window.shows('That counts as help')
  expect(window.screen.text).not.toMatch(/true cause|only loopback|Why it matters/)
  window.press('i')
  await window.shows('Press y to get it')
  expect(await helpOf(window)).toBe(0)
  window.press('y')
  await window.shows('The true cause.', 'help used once')
})

it('help checks first, and costs nothing if the failure on the screen is gone', async () => {
  const window = await openWithFailure('build', 600_000)
  await window.shows('✔ Install memcached')
  window.machines.outcomes = allPass
  window.press('i')
  await window.shows('All checks pass, and there are no remarks')
  expect(await helpOf(window)).toBe(0)
})

it('in a build, only a check that has passed before turns red', async () => {
  const window = await openWithFailure('build')
  await window.shows('✔ Install memcached')
  expect(window.screen.text).not.toContain('✖')
  await window.waitFor(() => window.machines.noted > 0)
  await appendJournal(window.home, scored('port'))
  window.machines.outcomes = { ...window.machines.outcomes, port: 'fail' }
  await window.shows('✖ memcached listens on port')
})

it('the way out of a challenge shows in a small window, on the sheet and in the list of labs', async () => {
  const prepare = (home: Window['home']) => enterChallenge(home, 'memcached', 'build')
  const window = await Window.open({ lab: 'memcached', course: 'shipped', prepare, size: { columns: 80, rows: 24 } })
  await window.shows('A shared cache for the API services', 'E leave the challenge')
  window.press('q')
  await window.shows('Galera', 'E leave the challenge')
})

it('the causes are hidden again when another check fails', async () => {
  const window = await openWithFailure('build')
  await window.shows('✔ Install memcached')
  window.press('i')
  await window.shows('Press y to get it')
  window.press('y')
  await window.shows('The true cause.')
  window.machines.outcomes = { ...window.machines.outcomes, port: 'fail' }
  await window.shows('That counts as help')
})

it('a repair shows neither its checks nor the live view, and afterwards what the mistake was', async () => {
  const window = await openWithFailure('repair')
  await window.shows('Something is wrong', 'The live view would give')
  expect(window.screen.text).not.toContain('Listen on the management address')
  window.machines.outcomes = allPass
  await appendJournal(window.home, passed)
  await window.shows('Listen on the management address')
  window.press('w')
  await window.shows('passed alone', 'This was done on', '-l 127.0.0.1')
})

it('the lesson counts once, and its page is not kept as the place of the homework', async () => {
  const window = await openWithFailure('build')
  await window.shows('Sheet')
  window.press('L')
  await window.shows('Press y to get it')
  window.press('y')
  await window.shows('After this lab, you can', 'help used once')
  window.press('L')
  await window.shows('A shared cache for the API services')
  window.press('L')
  await window.shows('After this lab, you can')
  window.press('E')
  expect(await window.exited).toEqual({ target: 'end', locale: 'en' })
  expect([await helpOf(window), (await readPlaces(window.home)).lessons]).toEqual([1, {}])
})

it('B leaves the UI to begin the build of the open lab', async () => {
  const window = await Window.open({ lab: 'memcached', course: 'shipped' })
  await window.shows('After this lab, you can')
  window.press('B')
  expect(await window.exited).toEqual({ target: { lab: 'memcached', kind: 'build' }, locale: 'en' })
})
