import { describe, expect, it } from 'vitest'
import { isBehaviour } from '../../src/course/course.ts'
import { drawDefects } from '../../src/course/defects.ts'
import { findCodeBlocks, readLesson } from '../../src/course/lesson.ts'
import { loadCourse } from '../../src/course/loader.ts'
import { computeProgress } from '../../src/lab/study/progress.ts'
import { requireCourseLab } from '../../src/lab/study/study.ts'

const course = await loadCourse('labs')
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

  it.each(takeover.checks.filter(isBehaviour))(
    'share the experiment $id, after the first step',
    ({ id, experiment }) => {
      expect(experiment.slice(1)).toEqual(capstone.checks.filter(isBehaviour).find((one) => one.id === id)?.experiment)
    }
  )
})

describe('the defects of takeover', () => {
  const draws = Array.from({ length: 300 }, (_, seed) => drawDefects(takeover, { customerPassword: `p${seed}` }))

  it('make each check fail once, whichever are drawn', () => {
    const checks = takeover.checks.map(({ id }) => id).sort()
    for (const draw of draws) expect(draw.flatMap(({ fails }) => fails).sort()).toEqual(checks)
  })

  it('come in all 32 combinations, and in the same one for the same learner', () => {
    expect(new Set(draws.map((draw) => draw.map(({ name }) => name).join())).size).toBe(32)
    expect(drawDefects(takeover, { customerPassword: 'p7', vip: 'another' })).toEqual(draws[7])
  })
})
