import { describe, expect, it } from 'vitest'
import { loadCourse } from '../../../src/course/loader.ts'
import type { JournalEvent, JournalLine } from '../../../src/lab/store/journal.ts'
import type { SnapshotRecord } from '../../../src/lab/store/record.ts'
import { nearestBefore } from '../../../src/lab/study/catch-up.ts'
import { requireCourseLab } from '../../../src/lab/study/study.ts'

const course = await loadCourse('labs')
const machine = { machineId: 'a', hostName: 'b', services: [], health: {} }
const machines = { controller1: machine, controller2: machine, controller3: machine }

const at = (minute: number): string => new Date(Date.UTC(2026, 0, 1, 12, minute)).toISOString()
const snapshot = (name: string, minute: number): SnapshotRecord => ({
  name,
  key: name,
  createdAt: at(minute),
  machines
})
const line = (minute: number, event: JournalEvent): JournalLine => ({ at: at(minute), previous: '', ...event })
const created = line(0, { event: 'lab-created', id: '1', engine: 'lxd', prefix: '10.77' })

const basisOf = (snapshots: readonly SnapshotRecord[], ...journal: readonly JournalLine[]) => {
  const { snapshot: name, between } = nearestBefore(
    requireCourseLab(course, 'memcached'),
    course,
    { snapshots: [...snapshots] },
    [created, ...journal]
  )
  return [name, ...between.map(({ id }) => id)]
}

describe('the way to where a lab starts', () => {
  it('begins where the lab before it was passed', () => {
    expect(basisOf([snapshot('ntp/start', 1), snapshot('ntp/done', 2)])).toEqual(['ntp/done'])
  })

  it('begins at the untouched controllers where there is nothing else', () => {
    expect(basisOf([])[0]).toBe('untouched')
  })

  it.each([
    line(2, { event: 'solved', lab: 'memcached', task: 'install' }),
    line(2, { event: 'passed', lab: 'galera' }),
    line(2, { event: 'checked', lab: 'memcached', outcome: 'fail', points: 1, possible: 2, checks: { a: 'pass' } })
  ])('passes over a snapshot that may have something of this lab or a later one in it: $event $lab', (work) => {
    expect(basisOf([snapshot('ntp/start', 1), snapshot('ntp/done', 3)], work)).toEqual(['ntp/start', 'ntp'])
  })

  it('minds neither a check that found nothing, nor what was done on other machines', () => {
    const looked = line(2, {
      event: 'checked',
      lab: 'memcached',
      outcome: 'not-yet',
      points: 0,
      possible: 2,
      checks: {}
    })
    expect(basisOf([snapshot('ntp/done', 3)], looked)).toEqual(['ntp/done'])
    const renewed = line(2, { event: 'lab-created', id: '2', engine: 'lxd', prefix: '10.77' })
    const earlier = line(1, { event: 'solved', lab: 'memcached', task: 'install' })
    expect(basisOf([snapshot('ntp/done', 3)], earlier, renewed)).toEqual(['ntp/done'])
  })
})

describe('a standalone lab', () => {
  const snapshots = [snapshot('maintenance/done', 1), snapshot('capstone/done', 2)]
  const wayTo = (id: string, needs: string[] = []) => {
    const longer = { ...course, labs: [...course.labs, { ...requireCourseLab(course, 'ntp'), id: 'later', needs }] }
    const way = nearestBefore(requireCourseLab(longer, id), longer, { snapshots }, [created])
    return [way.snapshot, ...way.between.map((lab) => lab.id)]
  }

  it("starts on untouched controllers with the labs that it needs, and never from the learner's own work", () => {
    expect(wayTo('capstone')).toEqual(['untouched'])
    expect(wayTo('takeover')).toEqual(['untouched', 'capstone'])
  })

  it('is skipped on the way to a later lab, unless that lab needs it', () => {
    expect(wayTo('later')).toEqual(['maintenance/done'])
    expect(wayTo('later', ['capstone'])).toEqual(['untouched', 'capstone'])
  })
})
