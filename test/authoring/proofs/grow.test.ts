import { expect, it } from 'vitest'
import { readLabRecordings, replayRecording } from '../../../src/authoring/proofs/recording/replay-lab.ts'
import { listFactChecks } from '../../../src/course/course.ts'
import { getSectionPrefix } from '../../../src/probes/registry.ts'
import { loadSharedCourse } from '../../support/shared-course.ts'

const course = await loadSharedCourse('labs')
const grow = course.labs.find(({ id }) => id === 'grow')!
const recordings = await readLabRecordings(course, grow, 13)

// A mistake is made on the solved lab, so no single recording has an outage during the first task.
it('fails the outage in grow as soon as it is above the limit, and says the way back', async () => {
  const start = recordings.get('start')!
  const outageAfter = async (sections: typeof start.sections) => {
    const { result } = await replayRecording(course, grow, { ...start, sections }, 'en')
    return result.checks.find(({ id }) => id === 'grow.outage')
  }
  const { run } = listFactChecks(grow).find(({ id }) => id === 'outage')!
  const ofOutage = Object.entries(recordings.get('mistake.long-outage')!.sections).filter(([name]) =>
    name.startsWith(getSectionPrefix(`command(${run})`))
  )
  expect(await outageAfter(start.sections)).toMatchObject({ outcome: 'blocked' })
  expect(await outageAfter({ ...start.sections, ...Object.fromEntries(ofOutage) })).toMatchObject({
    outcome: 'fail',
    diagnoses: [{ message: expect.stringContaining('quorate reset grow') }]
  })
})
