import { copyFileSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { hashImage } from '../../../../src/authoring/proofs/recording/digests.ts'
import type { LabRecording } from '../../../../src/authoring/proofs/recording/format.ts'
import {
  listStatesToRecord,
  removeLeftovers,
  storeRecording
} from '../../../../src/authoring/proofs/recording/record-lab.ts'
import {
  type LabReplay,
  readLabRecordings,
  replayRecording
} from '../../../../src/authoring/proofs/recording/replay-lab.ts'
import { type CourseLab, isExperiment } from '../../../../src/course/course.ts'
import { writeRecording } from '../../../../src/course/recordings.ts'
import type { CheckDefinition } from '../../../../src/course/schema/check.ts'
import { notUnderstood } from '../../../../src/probes/probe.ts'
import { probes } from '../../../../src/probes/registry.ts'
import { requireCourseLab } from '../../../../src/progress/study/study.ts'
import { copyOf, editFile, original, replay } from '../copy.ts'

const tour = requireCourseLab(original, 'lab-tour')
const memcached = requireCourseLab(original, 'memcached')

const withCheck = (lab: CourseLab, id: string, change: (check: CheckDefinition) => object): CourseLab => ({
  ...lab,
  checks: lab.checks.map((check) => (check.id === id ? { ...check, ...change(check) } : check))
})

const unproved = ({ proof }: LabReplay) => proof.mistakes.filter(({ ok }) => !ok)

const recordingOf = async (lab: CourseLab, state: string): Promise<LabRecording> => {
  const found = [...(await readLabRecordings(original, lab, 13)).values()].find((one) => one?.states.includes(state))
  if (found === undefined) throw new Error(`${lab.id} has no recording of ${state}`)
  return found
}

describe('a proof fails', () => {
  it('where a check does not catch its mistake', async () => {
    const lenient = withCheck(tour, 'names', () => ({ expect: { 'host.unresolved': [] } }))
    const found = await replay(original, lenient)
    expect(unproved(found)).toMatchObject([{ name: 'own-name-on-loopback', caught: [], expected: ['names'] }])
    expect(found).toMatchObject({ proof: { ok: false }, unrecorded: [] })
  })

  it('where another diagnosis comes first', async () => {
    const own = original.diagnoses.filter(({ code }) => code === 'host.name-on-loopback')
    const diagnoses = [...original.diagnoses, ...own.map((one) => ({ ...one, code: 'host.guess', rank: 1000 }))]
    const found = await replay({ ...original, diagnoses }, tour)
    expect(unproved(found)).toMatchObject([{ diagnosis: 'host.name-on-loopback', diagnosed: 'host.guess' }])
    expect(found).toMatchObject({ proof: { ok: false }, unrecorded: [] })
  })

  it('where a mistake does not show the words that it names', async () => {
    const mistakes = memcached.mistakes.map((one) => (one.shows ? { ...one, shows: 'other words' } : one))
    const found = await replay(original, { ...memcached, mistakes }, ['mistake.missing-user'])
    expect(found.proof).toMatchObject({ ok: false, mistakes: [{ notShown: 'other words' }] })
  })

  it('where a check refuses a route, although the reference solution is green', async () => {
    const strict = withCheck(memcached, 'management-address', (check) => ({
      expect: { ...(isExperiment(check) ? {} : check.expect), 'memcached.overridden': false }
    }))
    const { proof } = await replay(original, strict, ['solved', 'route.drop-in'])
    expect(proof).toMatchObject({ ok: false, green: { ok: true }, routes: [{ name: 'drop-in', green: { ok: false } }] })
  })

  it('where a check passes before anything is done', async () => {
    const lenient = withCheck(tour, 'banner', () => ({ expect: { 'host.nameRight': true }, needs: [] }))
    const { proof } = await replay(original, lenient, ['start'])
    expect(proof).toMatchObject({ ok: false, red: { ok: false, outcomes: { banner: 'pass' } } })
  })

  it('where a parser does not understand what the controllers printed', async () => {
    const parse = vi.spyOn(probes.site, 'parse').mockReturnValue(notUnderstood)
    onTestFinished(() => parse.mockRestore())
    expect(await replay(original, tour, ['solved'])).toMatchObject({ proof: { ok: false }, unrecorded: [] })
  })
})

describe('a recording is stale', () => {
  const stale = ({ proof, unrecorded }: LabReplay) => {
    expect(proof.ok).toBe(false)
    return Object.fromEntries(unrecorded.map((one) => [one.state, 'changed' in one ? one.changed : one.kind]))
  }
  const append = (lab: CourseLab, folder: string, name = readdirSync(join(lab.folder, folder))[0] ?? '') =>
    editFile(join(lab.folder, folder, name), (text) => `${text}true\n`)

  it('for one mistake whose script has changed, and only that one is recorded again', async () => {
    const { course, lab } = copyOf('lab-tour')
    append(lab, 'mistakes', 'own-name-on-loopback.sh')
    const found = await replay(course, lab)
    expect(stale(found)).toEqual({ 'mistake.own-name-on-loopback': ['mistake own-name-on-loopback'] })
    expect(listStatesToRecord(found, []).flat()).toEqual(['mistake.own-name-on-loopback'])
  })

  it('for a route whose script has changed', async () => {
    const { course, lab } = copyOf('lab-tour')
    append(lab, 'routes/by-name')
    expect(stale(await replay(course, lab))).toEqual({ 'route.by-name': ['route by-name'] })
  })

  it('for all states after a changed solution, also those of the labs that need it', async () => {
    const { course, lab } = copyOf('galera')
    append(lab, 'solution')
    expect(stale(await replay(course, lab, ['start', 'solved']))).toEqual({ solved: ['solution galera'] })
    const changed = { ...original, labs: original.labs.map((one) => (one.id === lab.id ? lab : one)) }
    expect(stale(await replay(changed, requireCourseLab(original, 'haproxy'), ['start']))).toEqual({
      start: ['solution galera']
    })
  })

  it('where a variable of its scripts is drawn otherwise', async () => {
    const variables = {
      ...original.file.variables,
      memcachedMemory: { kind: 'integer', min: 1, max: 2, step: 1 } as const
    }
    const found = await replay({ ...original, file: { ...original.file, variables } }, memcached, ['solved'])
    expect(stale(found)).toEqual({ solved: ['solution memcached'] })
  })

  it('where an experiment has other steps, in the states that run it', async () => {
    const changed = withCheck(memcached, 'loses-a-third', (check) => ({
      experiment: isExperiment(check) ? check.experiment.map((step) => ({ ...step, run: `${step.run}\ntrue` })) : []
    }))
    const found = await replay(original, changed, ['solved', 'solved-again', 'mistake.stopped'])
    expect(stale(found)).toMatchObject({ solved: ['experiment loses-a-third'] })
    expect(listStatesToRecord(found, []).flat()).toEqual(['solved'])
  })

  it('where a section that its lab reads has another script, and not in other labs', async () => {
    // Loaded anew, because the digest of a section is computed once.
    vi.resetModules()
    const changed = await import('../../../../src/probes/registry.ts')
    Object.assign(changed.probes.site.sections.banner, { command: 'cat /etc/motd' })
    const { replayLab } = await import('../../../../src/authoring/proofs/recording/replay-lab.ts')
    const solved = { release: 13, states: ['solved'], locale: 'en' } as const
    expect(stale(await replayLab(original, tour, solved))).toEqual({ solved: ['section site.banner'] })
    expect((await replayLab(original, memcached, solved)).proof.ok).toBe(true)
  })

  it('where it was made from another image, or lacks a section', async () => {
    const recording = await recordingOf(tour, 'solved')
    const { 'site.api': _, ...sections } = recording.sections
    const madeBy = { ...recording.madeBy, image: await hashImage(12) }
    const { changes } = await replayRecording(original, tour, { ...recording, madeBy, sections }, 'en')
    expect(Object.fromEntries(changes)).toMatchObject({ image: 'below', 'section site.api': 'evidence' })
  })

  it('where a check gets less time than it needed on the controllers', async () => {
    const recording = { ...(await recordingOf(tour, 'solved')), waited: { banner: 5000 } }
    const changedWithin = async (within: number) =>
      (
        await replayRecording(
          original,
          withCheck(tour, 'banner', () => ({ within })),
          recording,
          'en'
        )
      ).changes.get('within banner')
    expect(await changedWithin(5000)).toBeUndefined()
    expect(await changedWithin(4000)).toBe('own')
  })
})

describe('a recording stays valid', () => {
  it('as a carried one where a check reads more than before, but not for the solution', async () => {
    const stricter = withCheck(tour, 'names', (check) => {
      const before = isExperiment(check) ? {} : check.expect
      return { expect: { ...before, 'file(/etc/new).exists': true }, earlier: [{ expect: before }] }
    })
    const { all } = await replay(original, stricter, ['solved', 'mistake.overwritten'])
    expect(Object.fromEntries(all.map(({ states, status }) => [states[0], status]))).toEqual({
      solved: 'stale',
      'mistake.overwritten': 'carried'
    })
  })

  it('as a carried one where an experiment has new steps, but not for the solution', async () => {
    const mistake = memcached.mistakes.find(({ fails }) =>
      memcached.checks.some((check) => isExperiment(check) && fails.includes(check.id))
    )
    const longer = withCheck(memcached, mistake?.fails[0] ?? '', (check) => {
      const before = isExperiment(check) ? check.experiment : []
      const added = before.map((step) => ({ ...step, name: `again/${step.name}` }))
      return { experiment: [...before, ...added], earlier: [{ without: ['again'] }] }
    })
    const { all } = await replay(original, longer, ['solved', `mistake.${mistake?.name}`])
    expect(Object.fromEntries(all.map(({ states, status }) => [states[0], status]))).toEqual({
      solved: 'stale',
      [`mistake.${mistake?.name}`]: 'carried'
    })
  })

  it('after a change of texts, of the place of a script, and of a diagnosis that asks another probe', async () => {
    const { course, lab } = copyOf('lab-tour')
    const [first = ''] = readdirSync(join(lab.folder, 'solution'))
    renameSync(join(lab.folder, 'solution', first), join(lab.folder, 'solution', first.replace(/^\d\d/, '00')))
    const added = course.diagnoses
      .filter(({ code }) => code === 'host.name-on-loopback')
      .map((one) => ({ ...one, code: 'host.api-too', rank: 1000, when: { ...one.when, 'api.listening': true } }))
    const diagnoses = [...course.diagnoses, ...added]
    const renamed = withCheck(lab, 'names', () => ({ title: { en: 'Other', 'zh-CN': '其他' } }))
    expect(await replay({ ...course, diagnoses }, renamed)).toMatchObject({ proof: { ok: true }, unrecorded: [] })
  })
})

describe('a recording does not count', () => {
  const faultOf = async (change: (file: (name: string) => string) => void) => {
    const { course, lab, recordings } = copyOf('lab-tour')
    change((name) => join(recordings, `${name}.json.br`))
    const { proof, unrecorded } = await replay(course, lab, ['solved'])
    expect(proof.ok).toBe(false)
    return unrecorded.map(({ kind }) => kind)
  }

  it('after an edit of its content', async () => {
    const edit = (file: string): void => {
      const text = brotliDecompressSync(readFileSync(file)).toString()
      writeFileSync(file, brotliCompressSync(text.replace('0% packet loss', '1% packet loss')))
    }
    expect(await faultOf((file) => edit(file('solved')))).toEqual(['edited'])
  })

  it('if it is a copy of that of another state, damaged, or missing', async () => {
    expect(await faultOf((file) => copyFileSync(file('solved-again'), file('solved')))).toEqual(['edited'])
    expect(await faultOf((file) => writeFileSync(file('solved'), 'text'))).toEqual(['edited'])
    expect(await faultOf((file) => rmSync(file('solved')))).toEqual(['missing'])
  })
})

describe('storing a recording', () => {
  it('is refused where its replay gives another verdict than the live run', async () => {
    const { course, lab, recordings } = copyOf('lab-tour')
    const recording = await recordingOf(tour, 'mistake.overwritten')
    const resultOf = async (one: LabRecording) => (await replayRecording(course, lab, one, 'en')).result
    const other = await resultOf(await recordingOf(tour, 'mistake.own-name-on-loopback'))
    rmSync(recordings, { recursive: true })
    expect(await storeRecording({ course, locale: 'en' }, lab, recording, other)).toBe(false)
    expect(await readLabRecordings(course, lab, 13)).toEqual(new Map())
    expect(await storeRecording({ course, locale: 'en' }, lab, recording, await resultOf(recording))).toBe(true)
    expect(await readLabRecordings(course, lab, 13)).toEqual(new Map([['mistake.overwritten', recording]]))
  })

  it('removes an earlier file that has the same mistake among others', async () => {
    const { course, lab, recordings } = copyOf('lab-tour')
    const recording = await recordingOf(tour, 'mistake.overwritten')
    await writeRecording(recordings, 'mistake.gone', { ...recording, states: ['mistake.gone', 'mistake.overwritten'] })
    const { result } = await replayRecording(course, lab, recording, 'en')
    await storeRecording({ course, locale: 'en' }, lab, recording, result)
    expect(readdirSync(recordings)).toEqual(readdirSync('labs/recordings/debian-13/lab-tour'))
  })

  it('is due for nothing while all is proved, and for all mistakes of a file if one of them is named', async () => {
    const found = await replay(original, tour)
    expect(listStatesToRecord(found, [])).toEqual([])
    const { states } = await recordingOf(tour, 'mistake.one-network')
    expect(states.length).toBeGreaterThan(1)
    expect(listStatesToRecord(found, ['mistake.one-network']).flat().toSorted()).toEqual(states.toSorted())
  })

  it('leaves no file of a route that the lab does not have', async () => {
    const { course, lab, recordings } = copyOf('lab-tour')
    const before = readdirSync(recordings)
    await removeLeftovers(course, { ...lab, routes: [] }, 13)
    expect(readdirSync(recordings)).toEqual(before.filter((name) => !name.startsWith('route.')))
  })
})
