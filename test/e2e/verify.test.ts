import { beforeAll, describe, expect, it } from 'vitest'
import type { LabProof } from '../../src/prove/verify.ts'
import { json, quorate, upUntouched } from '../dev/program.ts'

beforeAll(upUntouched)

/** The shortest lab. `npm run prove` takes the whole course, which is far longer than all tests together. */
describe('a lab of the course', () => {
  it('is proved: red, green, red and green again, other ways green, and each mistake caught for what it is', async () => {
    const file = '/root/of-the-learner'
    await quorate(['exec', 'all', '--', 'touch', file])
    const { labs, ok } = (await json(['verify', 'lab-tour', '--yes'])) as unknown as { labs: LabProof[]; ok: boolean }
    expect(labs.map(({ id }) => id)).toEqual(['lab-tour'])
    expect(labs[0]?.mistakes.filter((mistake) => !mistake.ok)).toEqual([])
    expect(ok).toBe(true)
    // The learner's file is back, and the snapshots of the proof are gone.
    expect(await quorate(['exec', 'all', '--', 'test', '-e', file])).toMatchObject({ code: 0 })
    const { snapshots } = (await json(['snapshot', 'list'])) as unknown as { snapshots: { name: string }[] }
    expect(snapshots.filter(({ name }) => name.startsWith('verify/'))).toEqual([])
  })
})
