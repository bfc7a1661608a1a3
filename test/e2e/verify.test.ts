import { cpSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { brotliDecompressSync } from 'node:zlib'
import { beforeAll, describe, expect, it } from 'vitest'
import type { LabProof } from '../../src/authoring/proofs/proofs.ts'
import { editFile } from '../authoring/proofs/copy.ts'
import { folderWith } from '../support/folder.ts'
import { json, quorate, testHome, upUntouched } from '../support/program.ts'

beforeAll(upUntouched)

/** The shortest lab. The recordings prove the whole course. */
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

describe('a mistake whose script has changed', () => {
  it('is recorded again by itself, on controllers that are gone afterwards, and is not proved if it does nothing', async () => {
    const course = folderWith({})
    cpSync('labs', course, { recursive: true })
    editFile(join(course, '02-lab-tour/mistakes/own-name-on-loopback.sh'), () => 'true\n')
    const proof = await json(['verify', '--record', 'lab-tour', '--course', course, '--yes'], 1)
    const [{ mistakes, unrecorded }] = proof['labs'] as unknown as [LabProof & { unrecorded: unknown }]
    expect(unrecorded).toEqual([])
    expect(mistakes.filter(({ ok }) => !ok)).toMatchObject([{ name: 'own-name-on-loopback', caught: [] }])

    const folder = 'recordings/debian-13/lab-tour'
    const contentIn = (root: string, name: string): Buffer => readFileSync(join(root, folder, name))
    const rewritten = readdirSync(join(course, folder)).filter(
      (name) => !contentIn(course, name).equals(contentIn('labs', name))
    )
    expect(rewritten).toEqual(['mistake.own-name-on-loopback.json.br'])
    const { seed } = JSON.parse(readFileSync(join(testHome, 'learner.json'), 'utf8'))
    expect(brotliDecompressSync(contentIn(course, 'mistake.own-name-on-loopback.json.br')).toString()).not.toContain(
      seed
    )
    expect(readdirSync(testHome)).not.toContain('recording')
  })
})
