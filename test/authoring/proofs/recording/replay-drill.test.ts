import { copyFileSync, cpSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { nameRehearsal, planRehearsals, type Rehearsal } from '../../../../src/authoring/proofs/prove-drills.ts'
import { replayRehearsal } from '../../../../src/authoring/proofs/recording/replay-drill.ts'
import type { Drill } from '../../../../src/course/drills/drills.ts'
import { loadDrills } from '../../../../src/course/drills/read.ts'
import { folderWith } from '../../../support/folder.ts'
import { original } from '../copy.ts'

const rehearsals = (await loadDrills(original)).all.flatMap((drill) => planRehearsals(drill, 1, 'seed'))

const named = (name: string, change: Partial<Drill> = {}): Rehearsal => {
  const found = rehearsals.find((one) => nameRehearsal(one) === name)
  if (found === undefined) throw new Error(`no rehearsal ${name}`)
  return { ...found, drill: { ...found.drill, ...change } }
}

const right = 'stuck-messages/alarm/file-and-limit'

describe('the proof of a drill', () => {
  it('fails where a repair is judged otherwise than the drill says', async () => {
    expect(await replayRehearsal(original, { ...named(right), isRight: false })).toMatchObject({ ok: false })
    const tempting = { ...named('stuck-messages/alarm/limit-only'), isRight: true }
    expect(await replayRehearsal(original, tempting)).toMatchObject({ ok: false, score: { verdict: 'mitigated' } })
  })

  it('fails where a changed check refuses the right repair', async () => {
    const labs = original.labs.map((lab) => ({
      ...lab,
      checks: lab.checks.map((check) =>
        check.id === 'no-alarm' ? { ...check, expect: { 'rabbitmq.alarms': ['disk'] } } : check
      )
    }))
    expect(await replayRehearsal({ ...original, labs }, named(right))).toMatchObject({
      ok: false,
      recording: { failed: ['rabbitmq.no-alarm'] }
    })
  })

  it('is stale after a change of the steps, of the repair or of the client, and names it', async () => {
    const step = { on: 'each', run: 'true' } as const
    const faultOf = async (rehearsal: Rehearsal) => (await replayRehearsal(original, rehearsal)).unrecorded
    expect(await faultOf(named(right, { prepare: [step] }))).toEqual({ kind: 'stale', changed: ['cause alarm'] })
    expect(await faultOf(named(right, { operations: ['row'] }))).toEqual({ kind: 'stale', changed: ['client'] })
    expect(await faultOf({ ...named(right), repair: { name: 'file-and-limit', steps: [step] } })).toEqual({
      kind: 'stale',
      changed: ['repair file-and-limit']
    })
  })

  it('is stale after a change of a solution, but waits only for the solved state of that lab', async () => {
    const labs = original.labs.map((lab) => (lab.id === 'rabbitmq' ? { ...lab, packages: ['tmux'] } : lab))
    expect(await replayRehearsal({ ...original, labs }, named(right))).toMatchObject({
      ok: false,
      unrecorded: { kind: 'stale', awaitsSolved: true, changed: ['solution rabbitmq'] }
    })
  })

  it('stays valid after a change of its texts', async () => {
    const title = { en: 'Other', 'zh-CN': '其他' }
    expect(await replayRehearsal(original, named(right, { title }))).toMatchObject({ ok: true })
  })

  it('does not take the recording of another repair', async () => {
    const folder = folderWith({})
    const recordings = join(folder, 'recordings/drills/stuck-messages')
    cpSync('labs/recordings/drills/stuck-messages', recordings, { recursive: true })
    copyFileSync(join(recordings, 'alarm.limit-only.json.br'), join(recordings, 'alarm.file-and-limit.json.br'))
    expect(await replayRehearsal({ ...original, folder }, named(right))).toMatchObject({
      ok: false,
      unrecorded: { kind: 'edited' }
    })
  })
})
