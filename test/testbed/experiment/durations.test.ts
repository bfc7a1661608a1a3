import { describe, expect, it } from 'vitest'
import { planExperiments } from '../../../src/checks/judge/plan/plan.ts'
import { reportLabs } from '../../../src/checks/judge/report.ts'
import { estimateGrade } from '../../../src/testbed/experiment/durations.ts'
import { loadSharedCourse } from '../../support/shared-course.ts'

const course = await loadSharedCourse('labs')
const labs = course.labs.filter(({ id }) => ['memcached', 'galera', 'rabbitmq', 'pacemaker'].includes(id))
const plan = planExperiments({ course, labs, report: reportLabs([], 0) })
const minutesAt = (slowness: number) => estimateGrade(plan, {}, slowness) / 60_000

describe('the estimate of a hand-in', () => {
  it('grows in step with the slowness of the controllers', () => {
    expect(minutesAt(21) - minutesAt(11)).toBeCloseTo(minutesAt(11) - minutesAt(1))
  })
})
