import { appendFile, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { maxActions, readFencing, recordFencing } from '../../../src/testbed/host-services/fencing.ts'
import type { PowerAction } from '../../../src/testbed/host-services/servers/power.ts'

let folder: string
let path: string
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorate-fencing-'))
  path = join(folder, 'host-services', 'fencing.jsonl')
})
afterEach(() => rm(folder, { recursive: true }))

const action = (second: number): PowerAction => ({
  at: new Date(Date.UTC(2026, 10, 22) + second * 1000).toISOString(),
  controller: 'controller2',
  action: 'ForceOff',
  by: 'controller1',
  outcome: 'done',
  durationMs: 1234
})

describe('the fencing history', () => {
  it('is empty at first', async () => {
    expect(await readFencing(path)).toEqual([])
  })

  it('returns the recorded actions, oldest first', async () => {
    for (const second of [1, 2, 3]) await recordFencing(path, action(second))
    expect(await readFencing(path)).toEqual([1, 2, 3].map(action))
  })

  it('keeps only the latest actions', async () => {
    const many = Array.from({ length: 2 * maxActions }, (_, index) => action(index))
    await recordFencing(path, action(0))
    await writeFile(path, many.map((each) => `${JSON.stringify(each)}\n`).join(''))
    await recordFencing(path, action(9999))
    const kept = await readFencing(path)
    expect(kept).toHaveLength(maxActions)
    expect(kept.at(-1)).toEqual(action(9999))
    expect((await readFile(path, 'utf8')).split('\n').length).toBeLessThanOrEqual(maxActions + 1)
  })

  it('continues after an incomplete line of a killed process', async () => {
    await recordFencing(path, action(1))
    await appendFile(path, '{"at":"2026-11-22T00:00:02.000Z","contr')
    await recordFencing(path, action(3))
    expect(await readFencing(path)).toEqual([action(1), action(3)])
  })

  it('skips lines that are not power actions', async () => {
    await recordFencing(path, action(1))
    await fc.assert(
      fc.property(fc.array(fc.oneof(fc.string(), fc.json())), async (lines) => {
        await writeFile(path, [...lines, JSON.stringify(action(2))].join('\n'))
        expect((await readFencing(path)).at(-1)).toEqual(action(2))
      }),
      { numRuns: 30 }
    )
  })
})
