import { expect, it } from 'vitest'
import type { ChallengeKind } from '../../src/course/challenge/kinds.ts'
import { listFactChecks } from '../../src/course/course.ts'
import { listChallengeRuns } from '../../src/progress/journal/challenges.ts'
import { appendJournal, readJournal } from '../../src/progress/journal/journal.ts'
import { createManifest, writeManifest } from '../../src/progress/store/manifest.ts'
import { readPlaces } from '../../src/progress/store/places.ts'
import { addToReview } from '../../src/progress/store/reviews.ts'
import { requireCourseLab } from '../../src/progress/study/study.ts'
import type { ChallengePlan } from '../../src/testbed/challenge/plan.ts'
import { enterChallenge, help, passed, scored } from '../progress/journal/challenge-runs.ts'
import { loadSharedCourse } from '../support/shared-course.ts'
import { liveStateOf } from '../testbed/live/clusters.ts'
import { key, Window } from './window.ts'

const lab = requireCourseLab(await loadSharedCourse('labs'), 'memcached')
const allPass = Object.fromEntries(listFactChecks(lab).map(({ id }) => [id, 'pass' as const]))

const openWithFailure = async (kind: ChallengeKind, pause = 500) => {
  const prepare = (home: Window['home']) =>
    enterChallenge(home, 'memcached', kind, kind === 'repair' ? ['loopback'] : [])
  const window = await Window.open({ lab: 'memcached', course: 'shipped', prepare, pause })
  window.machines.outcomes = { ...allPass, 'management-address': 'fail' }
  window.machines.more = {
    observed: 'only loopback',
    failedOn: ['controller2'],
    diagnoses: [{ code: 'memcached.loopback', message: 'The true cause.', look: 'ss -Hltn' }]
  }
  return window
}

const helpOf = async ({ home }: Window) => listChallengeRuns(await readJournal(home))[0]?.help

const takeStep = async (window: Window, name: string) => {
  window.press('h')
  await window.shows(`Press h for the next step: ${nextSteps[name]}`)
}

const nextSteps: Record<string, string> = {
  'the controller to look on': 'a command',
  'a command to look with': 'the cause',
  'the cause': 'the lesson'
}

it('help tells the controller, a command, the cause and the lesson, without a question in a build', async () => {
  const window = await openWithFailure('build')
  await window.shows('Sheet', 'A shared cache for the API services', '✔ Install memcached')
  window.press('\r')
  await window.shows('Press h for help')
  expect(window.screen.text).not.toMatch(/true cause|only loopback|Why it matters|ss -Hltn/)
  await takeStep(window, 'the controller to look on')
  await window.shows('Look on controller2.', 'help used once')
  expect(window.screen.text).not.toMatch(/true cause|ss -Hltn/)
  await takeStep(window, 'a command to look with')
  await window.shows('ss -Hltn')
  expect(window.screen.text).not.toContain('true cause')
  await takeStep(window, 'the cause')
  await window.shows('The true cause.', 'help used 3 times')
  window.press('h')
  await window.shows('After this lab, you can', 'help used 4 times')
})

it('a step that has nothing to tell is left out, and a step that was given shows again', async () => {
  const window = await openWithFailure('build')
  window.machines.more = { observed: 'only loopback' }
  await window.shows('✔ Install memcached')
  await takeStep(window, 'the cause')
  window.press('q')
  await window.shows('A shared cache for the API services')
  window.press('h')
  await window.shows('only loopback', 'help used once')
})

it('help checks first, and is not counted if the failure on the screen is gone', async () => {
  const window = await openWithFailure('build', 600_000)
  await window.shows('✔ Install memcached')
  window.machines.outcomes = { ...allPass, memory: 'not-yet' }
  window.press('h')
  await window.shows('No check has a cause to show now')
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

it('the cause of one check shows no cause of another check', async () => {
  const window = await openWithFailure('build')
  await appendJournal(window.home, help('causes', 'memcached.management-address'))
  await window.shows('✔ Install memcached', 'help used once')
  window.press('\r')
  await window.shows('The true cause.')
  window.machines.outcomes = { ...window.machines.outcomes, port: 'fail' }
  window.press(key.right)
  await window.shows('Press h for help')
  expect(window.screen.text).not.toContain('true cause')
})

it('the first steps of help in a repair do not name the check, and the cause comes only after a yes', async () => {
  const window = await openWithFailure('repair')
  await window.shows('Something is wrong')
  await takeStep(window, 'the controller to look on')
  await takeStep(window, 'a command to look with')
  window.press('h')
  await window.shows('earns no points')
  window.press('n')
  await window.waitFor(() => !window.screen.text.includes('earns no points'))
  expect(window.screen.text).not.toMatch(/management address|true cause/)
  expect(await helpOf(window)).toBe(2)
  window.press('h')
  await window.shows('earns no points')
  window.press('y')
  await window.shows('The true cause.')
  expect(listChallengeRuns(await readJournal(window.home))).toMatchObject([{ isCauseNamed: true }])
})

it('a repair shows neither its checks nor the live view, and afterwards its review', async () => {
  const window = await openWithFailure('repair')
  await window.shows('Something is wrong', 'The live view would give')
  expect(window.screen.text).not.toContain('Listen on the management address')
  window.machines.outcomes = allPass
  const settings = [{ place: '/etc/memcached.conf', own: '-t 8', reference: '-t 4' }]
  await addToReview(window.home, 'challenge-1', { settings })
  await appendJournal(window.home, passed)
  await window.shows('Listen on the management address')
  window.press('w')
  await window.shows('passed on', 'The checks that failed', /yours +-t 8.*\n +reference +-t 4/)
  window.press('E')
  await window.shows('Enter: go on', 'Your settings beside the reference')
  window.press(key.enter)
  expect(await window.exited).toMatchObject({ target: 'follow' })
})

it('a pass is announced beside the notice of an overloaded machine', async () => {
  const window = await openWithFailure('build')
  await window.shows('✔ Install memcached')
  window.machines.live.become({ ...liveStateOf(), isOverloaded: true })
  await window.shows('overloaded')
  window.machines.outcomes = allPass
  await appendJournal(window.home, passed)
  await window.shows('passed on', 'Press w for the review')
})

it('the list of labs shows a switch that another command makes', async () => {
  const prepare = async (home: Window['home']) => {
    const parked = [{ id: 'course', snapshots: [] }]
    await writeManifest(home, { ...createManifest('lxd', '10.77'), workspace: 'lab/power', parked, returnTo: 'course' })
  }
  await (await Window.open({ course: 'shipped', prepare })).shows('switching from the course to the lab power')
})

it('the lesson counts once, and its page is not kept as the place of the homework', async () => {
  const window = await openWithFailure('build')
  await window.shows('Sheet')
  window.press('L')
  await window.shows('After this lab, you can', 'help used once')
  window.press('L')
  await window.shows('A shared cache for the API services')
  window.press('L')
  await window.shows('After this lab, you can')
  window.press('E')
  await window.shows('This pauses the challenge')
  window.press('y')
  expect(await window.exited).toMatchObject({ target: 'follow' })
  expect([await helpOf(window), (await readPlaces(window.home)).lessons]).toEqual([1, {}])
})

it('B offers the tasks, and shows the sheet of the chosen task while its controllers are prepared', async () => {
  const window = await Window.open({ lab: 'memcached', course: 'shipped', size: { columns: 80, rows: 24 } })
  const [prepared, plans] = [Promise.withResolvers<void>(), [] as ChallengePlan[]]
  window.challenges.open = (plan, job) => {
    plans.push(plan)
    job.report({ step: 'install-packages' })
    return prepared.promise
  }
  await window.shows('After this lab, you can')
  window.press('B')
  await window.shows(/One task: Set the limits .* 5 min/, /Build the whole lab +35 min/, 'Repair a mistake')
  for (const _ of ['lose-one', 'clients', 'size']) window.press(key.up)
  await window.shows(/› One task: Set the limits/)
  window.press(key.enter)
  await window.shows('You build one task', 'No shells yet. Installing packages')
  window.press(key.end)
  await window.shows(`may use ${plans[0]?.values['memcachedMemory']} MB`)
  expect(plans).toMatchObject([{ challenge: { lab: 'memcached', kind: 'build', task: 'size' } }])
  prepared.resolve()
  const { sheetRow } = (await window.exited) as { sheetRow: number }
  expect(sheetRow).toBeGreaterThan(0)
})

it('a new run in place of an unfinished run begins only after a yes, and a double Enter is no yes', async () => {
  const window = await openWithFailure('build')
  const plans: ChallengePlan[] = []
  window.challenges.open = async (plan) => void plans.push(plan)
  await window.shows('Sheet')
  window.press('B')
  await window.shows(/Build the whole lab +open/)
  window.press(key.enter, key.enter)
  await window.shows('A new run deletes your work')
  expect(plans).toEqual([])
  window.press('y')
  await window.exited
  expect(plans).toMatchObject([{ givenUp: { id: 'challenge-1' } }])
})

it('a preparation that fails says why, and can be tried again', async () => {
  const window = await Window.open({ lab: 'memcached', course: 'shipped' })
  window.challenges.open = () => Promise.reject(new Error('The disk is full.'))
  await window.shows('After this lab, you can')
  window.press('P')
  await window.shows(/› Repair a mistake/)
  window.press(key.enter)
  await window.shows('The disk is full.', 'Enter tries again')
  window.challenges.open = async () => undefined
  window.press(key.enter)
  expect(await window.exited).toMatchObject({ target: 'follow' })
})
