import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { lintCourse } from '../../src/checks/judge/lint.ts'
import { isWarning } from '../../src/course/load/problem.ts'
import { folderWith } from '../support/folder.ts'

const warningsFor = async (line: string) => {
  const folder = folderWith({})
  cpSync('test/fixtures/courses/experiments', folder, { recursive: true })
  const file = join(folder, '01-heals/lab.yaml')
  writeFileSync(file, readFileSync(file, 'utf8').replace('tier: behaviour', `tier: behaviour\n    ${line}`))
  return (await lintCourse(folder)).filter(isWarning).filter(({ code }) => code === 'misspelt')
}

describe('the names that order the experiments of a grade', () => {
  it.each([
    ['disturbs: [haels]', 'heals'],
    ['runsAfter: [heal.returns]', 'heals.returns']
  ])('get a warning with the right name for %s', async (line, nearest) => {
    expect(await warningsFor(line)).toMatchObject([{ nearest, place: { line: 26 } }])
  })

  it('may include a lab that the course leaves out', async () => {
    expect(await warningsFor('disturbs: [heals, monitoring]')).toEqual([])
  })
})
