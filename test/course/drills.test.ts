import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { getDrillFiles, listOfferedCauses } from '../../src/course/drills/drills.ts'
import { readDrills } from '../../src/course/drills/read.ts'
import { locales } from '../../src/i18n/messages.ts'
import { course, drills } from '../checks/drills/recorded.ts'

/** Reads the shipped drills after a change in one file. */
const readWith = async (file: string, from: string, to: string) => {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-drills-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  await cp('labs/drills', join(folder, 'drills'), { recursive: true })
  const path = join(folder, 'drills', file)
  await writeFile(path, (await readFile(path, 'utf8')).replace(from, to))
  return readDrills({ ...course, folder })
}

describe('a mistake in a drill is found without controllers', () => {
  const drill = 'api-trouble/drill.yaml'
  it.each([
    [drill, 'cause: one-database', 'cause: one-databse', { code: 'unknown', of: 'cause', nearest: 'one-database' }],
    [drill, 'needs: [memcached', 'needs: [memcache', { code: 'unknown', of: 'lab' }],
    [drill, 'nodes: [first]', 'nodes: [writer]', { code: 'unknown', of: 'kept', id: 'writer' }],
    [drill, 'script: api', 'script: apis', { code: 'missing-file', name: 'apis.sh' }],
    [drill, 'evidence: 11211', 'evidence: (11211', { code: 'pattern' }],
    [drill, 'operations: [row', 'operations: [rows', { code: 'unexpected' }],
    [drill, 'id: api-trouble', 'id: other', { code: 'id-differs' }],
    ['api-trouble/review.zh-CN.md', '{#all-well}', '', { code: 'review-missing', cause: 'all-well' }],
    ['scripts/api.sh', '{{vip}}', '{{vipp}}', { code: 'unknown', of: 'variable', nearest: 'vip' }],
    ['common.yaml', 'pacemaker.fencing-enabled', 'pacemaker.fencing', { code: 'unknown', of: 'check' }]
  ])('%s: %s as %s', async (file, from, to, problem) => {
    expect((await readWith(file, from, to)).problems).toMatchObject([problem])
  })
})

it("an instructor's drill may have a hidden answer as its right one, which every drill then offers", async () => {
  const { all, problems } = await readWith('api-trouble/drill.yaml', 'cause: one-database', 'cause: stopped')
  expect(problems).toEqual([])
  expect(all).toHaveLength(drills.length)
  for (const { common } of all) {
    const offered = listOfferedCauses(common, 'api')!.map(({ id }) => id)
    expect(offered).toContain('stopped')
    expect(offered).not.toContain('overloaded')
  }
})

describe('the drills of the course', () => {
  const faults = drills.flatMap(({ causes }) => causes.filter((cause) => cause.kind === 'fault'))

  it('offer no answer that a learner can rule out by habit', () => {
    const right = faults
      .flatMap(({ answer, alsoRight }) => [answer, ...answer.or, ...(alsoRight ? [alsoRight] : [])])
      .map(({ system, cause }) => `${system}/${cause}`)
    const { common } = drills[0]!
    const offered = common.systems.flatMap(({ id }) =>
      listOfferedCauses(common, id)!.map((cause) => `${id}/${cause.id}`)
    )
    expect(offered.filter((answer) => !right.includes(answer))).toEqual([])
    expect(faults.map(({ answer }) => answer.cause)).toContain('other')
  })

  it.each(locales)('link each fault to a public report, in %s', async (locale) => {
    for (const { id, causes } of drills) {
      const sections = (await readFile(getDrillFiles(course).review(id, locale), 'utf8')).split(/^## /m)
      for (const cause of causes.filter(({ kind }) => kind === 'fault'))
        expect(sections.find((text) => text.includes(`{#${cause.id}}`))).toMatch(/<https:\/\/\S+>/)
    }
  })
})
