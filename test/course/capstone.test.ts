import { describe, expect, it } from 'vitest'
import { isExperiment } from '../../src/course/course.ts'
import { drawDefects } from '../../src/course/defects.ts'
import { findCodeBlocks, readLesson } from '../../src/course/lesson/lesson.ts'
import { parseCourse } from '../../src/course/load/parse.ts'
import { readSources } from '../../src/course/load/sources.ts'
import { submissionSchema } from '../../src/grading/submission/submission.ts'
import { computeProgress } from '../../src/progress/score/progress.ts'
import { requireCourseLab } from '../../src/progress/study/study.ts'
import { loadSharedCourse } from '../support/shared-course.ts'

const course = await loadSharedCourse('labs')
const [capstone, takeover] = [requireCourseLab(course, 'capstone'), requireCourseLab(course, 'takeover')]

describe('the capstone and its short form', () => {
  it.each([capstone, takeover])('$id has nothing to paste on a controller', async (lab) => {
    const blocks = (await readLesson(lab, 'en')).flatMap(({ markdown }) => findCodeBlocks(markdown))
    expect(blocks.map(({ info }) => info)).toEqual(['host'])
  })

  it.each([capstone, takeover])('$id is open before any other lab is passed', ({ id }) => {
    expect(computeProgress(course.labs, []).get(id)?.state).toBe('open')
  })

  it('are judged without the commands of any cluster manager, load balancer or monitor', () => {
    expect(JSON.stringify(capstone.checks)).not.toMatch(/crm|pcs|pacemaker|corosync|keepalived|haproxy|prometheus/i)
  })

  it.each(takeover.checks.filter(isExperiment))('share the experiment $id', ({ id, use, faults }) => {
    const other = capstone.checks.filter(isExperiment).find((one) => one.id === id)
    // The capstone asks for more, because its learners write the scripts and declare the queue themselves.
    const stricter: Record<string, string[]> = {
      restore: ['two-restores'],
      'broker-rights': ['broker-rights', 'queue-keeps-messages']
    }
    // Only takeover repeats its experiments with the other holders of the VIP. The capstone loses each controller at its end.
    const isShared = (name: string): boolean => !/(?:second|third)-holder$/.test(name)
    expect({
      use: use?.filter(isShared).flatMap((one) => stricter[one] ?? one),
      faults: faults?.filter(({ victim }) => isShared(victim))
    }).toEqual({ use: other?.use, faults: other?.faults })
  })

  it('test every promise when each controller is lost, and every fault that the course has for it', async () => {
    const { experiments } = parseCourse(await readSources('labs'))
    const ofOtherLabs = course.labs
      .filter((lab) => lab !== capstone && lab !== takeover)
      .flatMap(({ checks }) => checks)
      .flatMap((check) => [
        ...(check.promises ?? []),
        ...(isExperiment(check) ? (check.faults ?? []).map(({ fault }) => fault) : [])
      ])
    const names = (list: 'promises' | 'faults') =>
      experiments?.content[list].flatMap(({ id }) => (ofOtherLabs.includes(id) ? [] : id)).sort()
    const faults = [...capstone.checks, ...takeover.checks].filter(isExperiment).flatMap((check) => check.faults ?? [])
    const last = capstone.checks.filter(isExperiment).at(-1)
    // Only the menu of faults offers these two faults.
    const ofMenu = ['broker-hangs', 'database-crashes']
    expect([...new Set([...faults.map(({ fault }) => fault), ...ofMenu])].sort()).toEqual(names('faults'))
    expect([...new Set(capstone.checks.flatMap(({ promises = [] }) => promises))].sort()).toEqual(names('promises'))
    expect(last?.faults?.map(({ victim }) => victim)).toEqual(['all', 'first', 'second', 'third'])
  })

  it('fit into a submission', () => {
    const lengths = capstone.checks.filter(isExperiment).map(({ experiment }) => experiment.length)
    const steps = Array.from({ length: Math.max(...lengths) }, () => [])
    expect(submissionSchema.shape.experiments.safeParse([{ check: 'a.b', steps, undone: true }]).success).toBe(true)
  })
})

describe('the defects of takeover', () => {
  const draws = Array.from({ length: 12_000 }, (_, seed) => drawDefects(takeover, { customerPassword: `p${seed}` }))

  it('make each check fail once, whichever are drawn', () => {
    const checks = takeover.checks.map(({ id }) => id).sort()
    for (const draw of draws) expect(draw.flatMap(({ fails }) => fails).sort()).toEqual(checks)
  })

  it('come in all 1024 combinations, and in the same one for the same learner', () => {
    expect(new Set(draws.map((draw) => draw.map(({ name }) => name).join())).size).toBe(1024)
    expect(drawDefects(takeover, { customerPassword: 'p7', vip: 'another' })).toEqual(draws[7])
  })
})
