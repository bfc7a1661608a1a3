import { appendFileSync, cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { run } from '../../src/cli/commands/lint.ts'
import type { CliContext } from '../../src/cli/context.ts'
import { loadMessages } from '../../src/i18n/locale.ts'
import type { Locale } from '../../src/i18n/messages.ts'
import { createPaint } from '../../src/render/terminal/paint.ts'
import { folderWith } from '../support/folder.ts'

/** The output of `quorate lint`, with its exit code. */
const lint = async (
  { json = false, locale = 'en' }: { json?: boolean; locale?: Locale },
  folder: string,
  options: { new?: string } = {}
) => {
  const printed: unknown[] = []
  const context = {
    json,
    messages: await loadMessages(locale),
    paint: createPaint(false, true),
    print: (text: string) => printed.push(text),
    printJson: (document: object) => printed.push(document)
  } as unknown as CliContext
  return { code: await run(context, folder, options), printed }
}

describe('quorate lint --new', () => {
  it.each(['en', 'zh-CN'] as const)('says in %s what it wrote and what comes next', async (locale) => {
    const course = join(folderWith({}), 'course')
    const { code, printed } = await lint({ locale }, course, { new: 'valkey' })
    expect(code).toBe(0)
    expect(printed[0]).toContain(join(course, '01-valkey'))
    expect(printed[0]).toContain('course.yaml, diagnoses/memcached.yaml, commands.yaml')
    expect(printed[0]).toContain(`lint ${course}`)
    expect(await lint({ locale }, course)).toMatchObject({ code: 0 })
  })

  it('names all files with --json', async () => {
    const course = folderWith({})
    await lint({}, course, { new: 'first' })
    const { printed } = await lint({ json: true }, course, { new: 'second' })
    const folder = join(course, '02-second')
    const created = expect.arrayContaining([join(folder, 'lab.yaml'), join(folder, 'lesson.en.md')])
    expect(printed).toEqual([{ lab: 'second', folder, created, changed: [join(course, 'course.yaml')] }])
  })
})

it('one mistake in course.yaml is one problem', async () => {
  const course = folderWith({})
  await lint({}, course, { new: 'first' })
  appendFileSync(join(course, 'course.yaml'), 'grading: { hintCost: ten }\n')
  const { printed } = await lint({ json: true }, course)
  expect(printed).toMatchObject([{ problems: [{ message: expect.stringContaining('ten') }] }])
})

describe('quorate lint, for a course with warnings', () => {
  const lintAfter = async (from: string, to: string): Promise<string> => {
    const course = folderWith({})
    cpSync('test/fixtures/courses/nginx', course, { recursive: true })
    const lab = join(course, '01-web', 'lab.yaml')
    writeFileSync(lab, readFileSync(lab, 'utf8').replace(from, to))
    return (await lint({}, course)).printed.join('\n')
  }

  it('says that it works only if it has no problem', async () => {
    expect(await lintAfter('', '')).toContain('warnings. The course works as it is.')
    expect(await lintAfter('{{webPort}}', '{{address}}')).toMatch(/warnings\.\n.*«address».* vip, /)
  })

  it('suggests quotes where a comma has cut a text', async () => {
    expect(await lintAfter('run: nginx -t, ', 'run: nginx -t, and so on, ')).toContain('put that text in quotes')
  })
})
