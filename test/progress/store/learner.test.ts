import { mkdtemp, readdir, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { type Home, locateHome } from '../../../src/progress/store/home.ts'
import { readLearner } from '../../../src/progress/store/learner.ts'

const newHome = async (): Promise<Home> => {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-learner-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  return locateHome({ QUORATE_HOME: folder })
}

describe('the seed of a learner', () => {
  it('is the same for all processes that create it at the same time', async () => {
    const home = await newHome()
    const seeds = await Promise.all(Array.from({ length: 20 }, async () => (await readLearner(home)).seed))
    expect(new Set(seeds).size).toBe(1)
    expect((await readLearner(home)).seed).toBe(seeds[0])
  })

  it('leaves no other file than its spare copy', async () => {
    const home = await newHome()
    await Promise.all([readLearner(home), readLearner(home)])
    expect(await readdir(dirname(home.learner))).toEqual(['learner.json', 'learner.json.spare'])
  })

  it.each([
    ['emptied', (path: string) => writeFile(path, '')],
    ['deleted', (path: string) => rm(path)]
  ])('stays the same after its file was %s', async (_, damage) => {
    const home = await newHome()
    const before = await readLearner(home)
    await damage(home.learner)
    expect(await readLearner(home)).toEqual(before)
  })

  it('differs from home to home', async () => {
    expect((await readLearner(await newHome())).seed).not.toBe((await readLearner(await newHome())).seed)
  })
})
