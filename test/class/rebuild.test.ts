import { expect, it } from 'vitest'
import { planRebuild } from '../../src/class/rebuild.ts'
import type { JournalLine } from '../../src/progress/journal/journal-line.ts'
import { requireCourseLab } from '../../src/progress/study/study.ts'
import { inMinutes, withKeys } from '../course/with-grading.ts'
import { loadSharedCourse } from '../support/shared-course.ts'

const course = await loadSharedCourse('labs')
const line = (event: object) => ({ at: '2027-01-01T00:00:00.000Z', previous: '', ...event }) as JournalLine
const tasksOf = (lab: string) => requireCourseLab(course, lab).tasks.map(({ id }) => id)
const passing = (lab: string, tasks = tasksOf(lab)) => {
  const checks = requireCourseLab(course, lab).checks.filter(({ task }) => tasks.includes(task))
  return line({ event: 'checked', lab, checks: Object.fromEntries(checks.map(({ id }) => [id, 'pass'])) })
}
const solved = (lab: string, task: string | undefined, workspace = 'course') =>
  line({ event: 'solved', lab, task, controllers: 'new', workspace })
const listCalls = (journal: JournalLine[]) => planRebuild(course, journal).script.match(/(?<=quorate ).*?(?= --yes)/g)

const [first = '', second] = tasksOf('memcached')
const evening = [passing('lab-tour'), passing('ntp'), passing('memcached', [first])]

it('a new seat redoes the passed tasks of the lab that was half done', () => {
  expect(listCalls(evening)).toEqual(expect.arrayContaining(['goto memcached', `solve memcached ${first}`]))
  expect(listCalls(evening)).not.toContain(`solve memcached ${second}`)
})

it('a new seat redoes a passed standalone lab in its own workspace, and then opens the course', () => {
  expect(listCalls([passing('power')])).toEqual([
    'goto power',
    ...tasksOf('power').map((task) => `solve power ${task}`),
    'goto lab-tour'
  ])
})

it('a new seat redoes the last lab of the course, although no lab follows', () => {
  expect(listCalls([passing('maintenance')])).toContain(`solve maintenance ${tasksOf('maintenance').at(-1)}`)
})

it("only the learner's own work is free on a new seat", () => {
  const journal = [...evening, passing('power'), solved('galera', tasksOf('galera')[0])]
  const events = planRebuild(course, journal).toEvents([
    solved('ntp', tasksOf('ntp')[0]),
    solved('memcached', first),
    solved('power', tasksOf('power')[0], 'lab/power'),
    solved('memcached', second),
    solved('galera', tasksOf('galera')[0]),
    solved('ntp', tasksOf('ntp')[0], 'lab/power'),
    line({ event: 'passed', lab: 'galera' })
  ])
  expect(events.map(({ event }) => event)).toEqual([...Array(3).fill('rebuilt'), ...Array(3).fill('solved')])
})

it("the checks on a new seat count for the learner's own tasks, and not for the other solved tasks", () => {
  const checked = { ...passing('memcached'), solved: [first, second] } as JournalLine
  expect(planRebuild(course, evening).toEvents([checked])).toMatchObject([{ event: 'checked', solved: [second] }])
})

it('a new seat also redoes the homework of a lab that an open exam has closed', () => {
  const exams = [{ id: 'midterm', labs: ['ntp'], opens: inMinutes(-9), closes: inMinutes(9), minutes: 9, taught: true }]
  expect(planRebuild(withKeys(course, { grading: { hintCost: 0, exams } }), evening).lab).toBe('memcached')
})
