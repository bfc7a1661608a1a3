import { cpSync } from 'node:fs'
import { basename, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { listGradedLabs } from '../../src/course/grading/parts.ts'
import { loadCourse } from '../../src/course/load/loader.ts'
import { appendJournal } from '../../src/progress/journal/journal.ts'
import { computeProgress } from '../../src/progress/score/progress.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { ensureLearner } from '../../src/progress/store/learner.ts'
import { createManifest, writeManifest } from '../../src/progress/store/manifest.ts'
import { findNextLab } from '../../src/progress/study/next-lab.ts'
import { findLabToResume } from '../../src/progress/study/resume.ts'
import { openStudy, requireCourseLab } from '../../src/progress/study/study.ts'
import { findWayToStart } from '../../src/testbed/rollback/way-to-start.ts'
import { folderWith } from '../support/folder.ts'

const openNewStudy = async () => {
  const home = locateHome({ QUORATE_HOME: folderWith({}) })
  const machine = { machineId: 'a', hostName: 'b', services: [], health: {} }
  const machines = { controller1: machine, controller2: machine, controller3: machine }
  const untouched = { name: 'untouched', key: 'untouched', createdAt: new Date().toISOString(), machines }
  await ensureLearner(home)
  await writeManifest(home, { ...createManifest('lxd', '10.77'), snapshots: [untouched] })
  await appendJournal(home, { event: 'snapshot-saved', name: 'untouched' })
  return openStudy({ ...home, cache: '.cache/test-courses' }, 'labs')
}

const basics = 'lab-tour ntp memcached galera rabbitmq pacemaker'
const forKeystone = 'memcached galera rabbitmq pacemaker haproxy'

/** As released in 0.8: points, state for a new learner, and the labs that `goto` and `goto --needed` solve. */
const released = [
  ['concepts', 23, 'open', '', ''],
  ['lab-tour', 23, 'open', '', ''],
  ['ntp', 38, 'open', 'lab-tour', ''],
  ['memcached', 32, 'open', 'lab-tour ntp', ''],
  ['galera', 41, 'open', 'lab-tour ntp memcached', ''],
  ['rabbitmq', 40, 'open', 'lab-tour ntp memcached galera', ''],
  ['pacemaker', 55, 'open', 'lab-tour ntp memcached galera rabbitmq', ''],
  ['haproxy', 43, 'locked', basics, 'galera pacemaker'],
  ['keystone', 47, 'locked', `${basics} haproxy`, forKeystone],
  ['monitoring', 27, 'locked', `${basics} haproxy keystone`, `${forKeystone} keystone`],
  ['recovery', 32, 'locked', `${basics} haproxy keystone monitoring`, `${forKeystone} keystone`],
  ['maintenance', 28, 'locked', `${basics} haproxy keystone monitoring recovery`, `${forKeystone} keystone`],
  ['capstone', 47, 'open', '', ''],
  ['takeover', 20, 'open', 'capstone', 'capstone'],
  ['two-nodes', 31, 'open', 'galera pacemaker', 'galera pacemaker'],
  ['ovn', 29, 'open', '', ''],
  ['grow', 31, 'open', '', ''],
  ['power', 16, 'open', 'pacemaker', 'pacemaker'],
  ['volumes', 34, 'open', `${forKeystone} keystone`, `${forKeystone} keystone`]
] as const

describe('the order of the built-in course', () => {
  it.each(released)(
    'leaves the points, the lock and the start of %s as they were released',
    async (id, ...expected) => {
      const study = await openNewStudy()
      const lab = requireCourseLab(study.course, id)
      const solved = (['earlier', 'needed'] as const).map((kind) =>
        findWayToStart(study, lab, kind, false)
          .solving.map((step) => step.lab.id)
          .join(' ')
      )
      expect([lab.points, study.progress.get(id)?.state, ...solved]).toEqual(expected)
    }
  )

  it('leaves the graded labs in their released order, with 369 points', async () => {
    const graded = listGradedLabs((await openNewStudy()).course)
    expect(graded.map(({ id }) => id)).toEqual(released.slice(0, 10).map(([id]) => id))
    expect(graded.reduce((sum, { points }) => sum + points, 0)).toBe(369)
  })
})

describe('the next lab', () => {
  const offerAfter = async (passed: string) => {
    const { course } = await openNewStudy()
    const ids = passed.split(' ')
    const journal = ids.map((lab) => ({ event: 'passed', lab, at: '', previous: '' }) as const)
    const next = findNextLab(course, computeProgress(course.labs, journal), requireCourseLab(course, ids.at(-1) ?? ''))
    return [next?.lab, ...(next?.optional ?? [])].map((lab) => lab?.id).join(' ')
  }
  const toHaproxy = `concepts ${basics} haproxy`

  it('is a skipped one for a beginner, and never one that only is not locked', async () => {
    expect(await offerAfter('pacemaker')).toBe('concepts')
    expect(await offerAfter('concepts lab-tour ntp memcached pacemaker')).toBe('galera')
    expect(await offerAfter('concepts ovn')).toBe('lab-tour')
  })

  it('is a graded one, with the optional labs on the way to it', async () => {
    expect(await offerAfter(toHaproxy)).toBe('keystone power two-nodes grow')
    expect(await offerAfter(`${toHaproxy} keystone`)).toBe('monitoring volumes')
  })

  it('is the capstone only after the labs that prepare for it', async () => {
    expect(await offerAfter(`${toHaproxy} keystone monitoring ovn`)).not.toContain('capstone')
    expect(await offerAfter(`${toHaproxy} keystone monitoring recovery maintenance ovn`)).toBe('capstone')
  })
})

describe('a learner with new controllers', () => {
  it('goes on with the course, and not with an optional lab that was only opened', async () => {
    const { course } = await openNewStudy()
    const events = [
      { event: 'passed', lab: 'haproxy' },
      { event: 'opened', lab: 'power' }
    ] as const
    expect(
      findLabToResume(
        course,
        events.map((event) => ({ ...event, at: '', previous: '' }))
      )
    ).toBe('keystone')
  })
})

describe('a lab that got another number', () => {
  it('loads although its old folder is left with a file of an editor', async () => {
    const folder = folderWith({
      'course.yaml': 'extends: built-in\nid: own\ntitle: Own\nlabs: [concepts]\n',
      '07-concepts/.lab.yaml.swp': ''
    })
    cpSync('labs/01-concepts', join(folder, '08-concepts'), { recursive: true })
    expect((await loadCourse(folder)).labs.map((lab) => basename(lab.folder))).toEqual(['08-concepts'])
  })
})
