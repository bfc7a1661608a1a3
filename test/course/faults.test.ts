import { describe, expect, it } from 'vitest'
import { stringify } from 'yaml'
import { selectSteps } from '../../src/checks/judge/experiment.ts'
import { lintCourse } from '../../src/checks/judge/lint.ts'
import { isExperiment } from '../../src/course/course.ts'
import { computeCourseDigest, loadCourse } from '../../src/course/load/loader.ts'
import { isWarning } from '../../src/course/load/problem.ts'
import { en } from '../../src/i18n/en/index.ts'
import { folderWith } from '../support/folder.ts'

const steps = (says: string, more = {}) => [{ says, run: 'true', ...more }]
const promiseOf = (id: string) => ({
  id,
  title: id,
  healthy: steps(`${id} healthy`),
  before: steps(`${id} before`),
  during: steps(`${id} during`, { within: '1m' }),
  after: steps(`${id} after`)
})
const common = { task: 'serve', title: 'It works', why: 'It must.', points: 1, tier: 'experiment' }
const stop = { fault: 'stop', victim: 'one' }

const courseWith = ({ fault = {}, second = {}, files = {} } = {}) =>
  folderWith({
    'course.yaml': stringify({ id: 'web', title: 'Web', languages: ['en'], labs: ['web'] }),
    '01-web/lesson.en.md': '# Web\n\n## Serve {#serve}\n',
    '01-web/solution/01-serve.sh': 'true',
    '01-web/lab.yaml': stringify({
      ...{ id: 'web', title: 'Web', summary: 'Web', minutes: 5, points: 2, tasks: [{ id: 'serve', title: 'Serve' }] },
      checks: [
        { id: 'keeps', ...common, promises: ['rows'], experiment: steps('own') },
        { id: 'survives', ...common, promises: ['logins'], faults: [stop], ...second }
      ]
    }),
    'experiments/promises.yaml': stringify(['rows', 'logins', 'unnamed'].map(promiseOf)),
    'experiments/faults.yaml': stringify([
      { id: 'stop', during: 'Stopped', after: 'Started', inject: steps('stop'), repair: steps('start'), ...fault }
    ]),
    'experiments/sequences.yaml': stringify([
      { id: 'one', steps: steps('choose', { run: { file: 'scripts/choose.sh' }, keep: 'victim' }) }
    ]),
    'experiments/scripts/choose.sh': 'echo "$first"',
    ...files
  })

const survives = async (changes = {}) => {
  const check = (await loadCourse(courseWith(changes))).labs[0]?.checks.filter(isExperiment)[1]
  if (check === undefined) throw new Error('no such check')
  return check
}
const said = ({ experiment }: Awaited<ReturnType<typeof survives>>) => experiment.map(({ says }) => says.en)
const errorsOf = async (changes = {}) =>
  (await lintCourse(courseWith(changes))).flatMap((one) => (isWarning(one) ? [] : en.course.problem(one)))

describe('a check with a fault', () => {
  it('tests each promise that its lab names, before, during and after the fault', async () => {
    expect(said(await survives())).toEqual([
      ...['rows healthy', 'logins healthy', 'choose', 'rows before', 'logins before', 'stop'],
      ...['Stopped: rows during', 'Stopped: logins during', 'start'],
      ...['Started: rows healthy', 'Started: rows after', 'Started: logins healthy', 'Started: logins after']
    ])
    expect(await errorsOf()).toEqual([])
  })

  it('leaves out the promise of a check that has not passed, but never its own', async () => {
    const check = await survives()
    expect(said(selectSteps(check, () => false))).toEqual(said(check).filter((says) => !says.includes('rows')))
    expect(selectSteps(check, (id) => id === 'keeps')).toEqual(check)
  })

  it('tests a promise that the fault breaks only afterwards, and one that it cannot test not at all', async () => {
    const all = said(await survives({ fault: { breaks: ['logins'], without: ['rows'] } }))
    expect(all.slice(all.indexOf('stop'))).toEqual([
      'stop',
      'start',
      'Started: logins healthy',
      'Started: logins after'
    ])
  })

  it('takes the time limit of the fault', async () => {
    const { experiment } = await survives({ fault: { within: { logins: '5s' } } })
    expect(experiment.filter(({ phase }) => phase === 'during').map(({ within }) => within)).toEqual([60_000, 5000])
  })

  it.each([
    [{ second: { faults: [{ ...stop, fault: 'stopp' }] } }, /lab\.yaml:\d+:\d+.*no fault «stopp».*stop/],
    [{ second: { faults: [{ ...stop, victim: 'two' }] } }, /no sequence of steps «two»/],
    [{ second: { promises: ['login'] } }, /no promise «login».*logins/],
    [{ second: { faults: [] } }, /experiment/],
    [{ fault: { breaks: ['row'] } }, /faults\.yaml:\d+:\d+.*no promise «row»/]
  ])('does not load with %j', async (changes, message) => {
    await expect(loadCourse(courseWith(changes))).rejects.toMatchObject({ code: 'course-broken' })
    expect(await errorsOf(changes)).toEqual([expect.stringMatching(message)])
  })

  it('has an unknown variable reported in the shared file', async () => {
    expect(await errorsOf({ fault: { inject: steps('stop {{vipp}}') } })).toContainEqual(
      expect.stringMatching(/faults\.yaml:\d+:\d+.*vipp/)
    )
  })

  it('belongs to another course when a shared script changes', async () => {
    const changed = courseWith({ files: { 'experiments/scripts/choose.sh': 'echo "$second"' } })
    expect(await computeCourseDigest(changed)).not.toBe(await computeCourseDigest(courseWith()))
  })
})
