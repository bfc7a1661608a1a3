import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { lintCourse } from '../../src/checks/judge/lint.ts'
import { listFactChecks } from '../../src/course/course.ts'
import { readLesson } from '../../src/course/lesson/lesson.ts'
import { loadCourse } from '../../src/course/load/loader.ts'
import { isWarning } from '../../src/course/load/problem.ts'
import { folderWith } from '../support/folder.ts'

const draft = 'test/fixtures/courses/nginx'

const errorsAfter = async (file: string, from: string, to: string) => {
  const folder = folderWith({})
  cpSync(draft, folder, { recursive: true })
  writeFileSync(join(folder, file), readFileSync(join(folder, file), 'utf8').replace(from, to))
  return (await lintCourse(folder)).filter((problem) => !isWarning(problem))
}

describe('a first draft in English only', () => {
  it('has only warnings, for the hints, mistakes, route and words that it lacks', async () => {
    const problems = await lintCourse(draft)
    expect(new Set(problems.map(({ code }) => code))).toEqual(
      new Set(['few-hints', 'no-route', 'unnamed-script', 'unproved-check'])
    )
    expect(problems.every(isWarning)).toBe(true)
  })

  it('is shown in English to a learner who uses Chinese', async () => {
    const [lab] = (await loadCourse(draft)).labs
    expect(lab?.title['zh-CN']).toBe('nginx on three controllers')
    expect((await readLesson(lab!, 'zh-CN')).at(-1)?.heading).toBe('Serve a page')
  })

  it('has to be translated if the course does not say so', async () => {
    const codes = (await errorsAfter('course.yaml', 'languages: [en]', '')).map(({ code }) => code)
    expect(new Set(codes)).toEqual(new Set(['same-text', 'missing-file']))
  })

  it("has a check's script as the same fact in the check and in its diagnosis", async () => {
    const { labs, diagnoses } = await loadCourse(draft)
    expect(listFactChecks(labs[0]!).at(-1)?.expect).toEqual({ 'command(nginx -t).exitCode': 0 })
    expect(diagnoses[0]?.explains).toEqual(['command(nginx -t).exitCode'])
  })

  it.each([
    ['unit(nginx).active', 'unit(nginx).activ', { code: 'unknown', nearest: 'unit(nginx).active' }],
    ['port({{webPort}})', 'port({{webport}})', { code: 'unknown', of: 'variable', nearest: 'webPort' }],
    ['port({{webPort}})', 'port({{address}})', { of: 'variable', known: expect.arrayContaining(['vip', 'webPort']) }],
    ['run.exitCode: 0', 'run.exitCode: fine', { code: 'fact-type' }],
    ['run: nginx -t, ', '', { code: 'unknown', id: 'run.exitCode' }]
  ])('is refused with a reason if %s is written as «%s»', async (from, to, problem) => {
    expect(await errorsAfter('01-web/lab.yaml', from, to)).toContainEqual(expect.objectContaining(problem))
  })
})
