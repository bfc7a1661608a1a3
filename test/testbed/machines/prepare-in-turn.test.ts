import { describe, expect, it } from 'vitest'
import type { ProgressEvent } from '../../../src/base/job.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { zhCN } from '../../../src/i18n/zh-CN/index.ts'
import { tryMachineLock } from '../../../src/progress/store/machine-lock.ts'
import { prepareInTurn } from '../../../src/testbed/machines/prepare-in-turn.ts'

/** A purpose of this run of the tests alone. */
const purpose = `test-prepare-${process.pid}`

/** An engine that has its image, or makes it when it is asked to. */
const engineWith = ({ isPrepared }: { isPrepared: boolean }) => {
  const engine = {
    prepared: 0,
    isPrepared: async () => isPrepared,
    prepare: async () => {
      engine.prepared += 1
    }
  }
  return engine
}

describe('preparing the image while another Quorate does', () => {
  it('waits, reports the reason, and then continues', async () => {
    const other = await tryMachineLock(purpose)
    const engine = engineWith({ isPrepared: false })
    const said = Promise.withResolvers<ProgressEvent>()
    const signal = new AbortController().signal
    const waiting = prepareInTurn(engine, 13, { report: said.resolve, signal }, purpose)
    const { step } = await said.promise
    expect(en.engine.steps[step]).toContain('another Quorate')
    expect(zhCN.engine.steps[step]).toContain('另一个 Quorate')
    expect(engine.prepared).toBe(0)
    await other?.release()
    await waiting
    expect(engine.prepared).toBe(1)
  })

  it('does not wait if the image exists', async () => {
    const other = await tryMachineLock(purpose)
    const job = { report: () => expect.unreachable(), signal: new AbortController().signal }
    await prepareInTurn(engineWith({ isPrepared: true }), 13, job, purpose)
    await other?.release()
  })
})
