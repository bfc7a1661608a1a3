import { cpSync, globSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { type LabRecording, labRecordingSchema } from '../../../../src/authoring/proofs/recording/format.ts'
import { listStateInputs } from '../../../../src/authoring/proofs/recording/inputs.ts'
import { listStatesToRecord, readKeptExperiments } from '../../../../src/authoring/proofs/recording/record-lab.ts'
import {
  type LabReplay,
  readLabRecording,
  replayRecording,
  restoreSetting
} from '../../../../src/authoring/proofs/recording/replay-lab.ts'
import { stampInputs } from '../../../../src/authoring/proofs/recording/stamps.ts'
import { countStatuses, rateRecording } from '../../../../src/authoring/proofs/recording/status.ts'
import { formatProof } from '../../../../src/cli/check/proof-text.ts'
import { readRecording, writeRecording } from '../../../../src/course/recordings.ts'
import { copyOf, editFile, plainPage, replay } from '../copy.ts'

const statuses = ({ all }: LabReplay) => Object.fromEntries(all.map(({ states, status }) => [states[0], status]))
const stampedChanges = ({ all }: LabReplay) =>
  all.flatMap(({ changes }) => [...changes].filter(([, kind]) => kind !== 'evidence'))

/** A copy of a lab in which every script of the solution has one more command. */
const withChangedSolution = () => {
  const copy = copyOf('lab-tour')
  for (const file of globSync(join(copy.lab.folder, 'solution/*'))) editFile(file, (text) => `${text}true\n`)
  return copy
}

/** Writes into the copy what a new run of `solved` would leave, with the output of a recorded state. */
const recordSolved = async ({ course, lab, recordings }: ReturnType<typeof copyOf>, outputOf: string) => {
  const recording = await readLabRecording(course, lab, 13, outputOf)
  if (recording === undefined) throw new Error(`no recording of ${outputOf}`)
  const setting = restoreSetting(course, recording, 'en')
  const madeBy = stampInputs(await listStateInputs(setting, 13, lab, ['solved']), setting.values)
  await writeRecording(recordings, 'solved', { ...recording, states: ['solved'], madeBy })
}

describe('after a change of a solution', () => {
  it('only the solved state has to be recorded, and the others are stale until then', async () => {
    const { course, lab } = withChangedSolution()
    const found = await replay(course, lab)
    expect(listStatesToRecord(found, [])).toEqual([['solved']])
    expect(statuses(found)).toMatchObject({
      solved: 'stale',
      'mistake.overwritten': 'awaits-solved',
      'route.by-name': 'awaits-solved'
    })
    expect(found.proof.ok).toBe(false)
  })

  it('they are carried when it has passed again, except one whose own script has changed', async () => {
    const copy = withChangedSolution()
    await recordSolved(copy, 'solved')
    const found = await replay(copy.course, copy.lab)
    expect(found).toMatchObject({ proof: { ok: true }, unrecorded: [] })
    expect(statuses(found)).toMatchObject({ 'mistake.overwritten': 'carried', 'route.by-name': 'carried' })
    expect(formatProof(plainPage, found.proof, '', ['mistake.overwritten'])).toMatch(/^ {2}carried .*overwritten/m)
    editFile(join(copy.lab.folder, 'mistakes/own-name-on-loopback.sh'), (text) => `${text}true\n`)
    expect(listStatesToRecord(await replay(copy.course, copy.lab), [])).toEqual([['mistake.own-name-on-loopback']])
  })

  it('they stay stale if it has failed', async () => {
    const copy = withChangedSolution()
    await recordSolved(copy, 'mistake.overwritten')
    expect(statuses(await replay(copy.course, copy.lab))).toMatchObject({ 'route.by-name': 'awaits-solved' })
  })
})

it('a recording of an earlier release fits its scripts, until one of them changes', async () => {
  const { course, lab } = copyOf('lab-tour')
  const released = 'test/fixtures/released/proof-1'
  cpSync(join(released, 'lab-tour'), lab.folder, { recursive: true })
  const recording = await readRecording(released, 'lab-tour.route.by-name', labRecordingSchema)
  if (recording === undefined) throw new Error('the recording cannot be read')
  const changedScripts = async () =>
    [...(await replayRecording(course, lab, recording, 'en')).changes.keys()].filter((name) =>
      /^(?:route|solution) /.test(name)
    )
  expect(await changedScripts()).toEqual([])
  for (const file of globSync(join(lab.folder, 'routes/by-name/*'))) editFile(file, (text) => `${text}true\n`)
  expect(await changedScripts()).toContain('route by-name')
})

it('changed comments make no recording stale', async () => {
  const copy = copyOf('lab-tour')
  for (const file of globSync(join(copy.lab.folder, '{solution,mistakes,routes/*}/*.sh'))) {
    editFile(file, (text) => `${text.replace(/\n# .*/, '\n# Other words.')}\n# One more.\n`)
  }
  const found = await replay(copy.course, copy.lab)
  expect(stampedChanges(found)).toEqual([])
  expect(found.proof.ok).toBe(true)
})

it("a recording that lacks evidence of today's checks is carried, unless its result needs that evidence", () => {
  expect(rateRecording(new Map(), true, false)).toBe('fresh')
  expect(rateRecording(new Map([['section site.api', 'evidence']]), true, true)).toBe('carried')
  expect(rateRecording(new Map([['section site.api', 'evidence']]), false, true)).toBe('stale')
})

it('a recording with an older description of the controllers counts as fresh, and is reported apart', () => {
  const status = rateRecording(new Map([['description of details', 'evidence']]), true, false)
  expect(countStatuses([status, 'fresh'])).toEqual({ fresh: 2, oldExplanations: 1, carried: 0, stale: 0 })
})

describe('a new recording of a state', () => {
  /** A copy of `memcached` whose recording of `solved` is changed in the same way as an older one would differ. */
  const keptAfter = async (change: (recording: LabRecording) => LabRecording, copy = copyOf('memcached')) => {
    const recording = (await readLabRecording(copy.course, copy.lab, 13, 'solved')) as LabRecording
    await writeRecording(copy.recordings, 'solved', change(recording))
    return (await readKeptExperiments(copy.course, copy.lab, 13, ['solved'])).get('solved')
  }
  const withoutDescription = ({ description, ...rest }: LabRecording) => rest

  it('keeps the experiments if only evidence is lacking', async () => {
    expect((await keptAfter(withoutDescription))?.experiments).toHaveProperty('loses-a-third')
    expect((await keptAfter((recording) => ({ ...recording, sections: {} })))?.experiments).toHaveProperty(
      'loses-a-third'
    )
  })

  it('runs them again if the solution has changed, or if one is not recorded', async () => {
    const copy = copyOf('memcached')
    for (const file of globSync(join(copy.lab.folder, 'solution/*'))) editFile(file, (text) => `${text}true\n`)
    expect(await keptAfter(withoutDescription, copy)).toBeUndefined()
    expect(await keptAfter((recording) => ({ ...recording, sections: {}, experiments: {} }))).toBeUndefined()
  })
})
