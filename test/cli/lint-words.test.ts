import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { run } from '../../src/cli/commands/lint.ts'
import type { CliContext } from '../../src/cli/context.ts'
import { en } from '../../src/i18n/en/index.ts'
import { createPaint } from '../../src/render/terminal/paint.ts'

it('advises on words of the glossary by file and line, and still finds nothing wrong', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-lint-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  await cp('test/fixtures/courses/small', folder, { recursive: true })
  const lesson = join(folder, '01-first/lesson.zh-CN.md')
  const text = await readFile(lesson, 'utf8')
  await writeFile(lesson, `${text.trimEnd()}\n\n见课文。\n`)
  const line = text.trimEnd().split('\n').length + 2

  const printed: unknown[] = []
  const context = {
    messages: en,
    paint: createPaint(false, true),
    print: (one: string) => printed.push(one),
    printJson: (document: object) => printed.push(document)
  } as unknown as CliContext
  expect(await run({ ...context, json: false }, folder)).toBe(0)
  expect(printed.join('\n')).toContain(`${lesson}:${line}:2: The glossary has “讲义” for “课文”.`)
  expect(await run({ ...context, json: true }, folder)).toBe(0)
  expect(printed.at(-1)).toMatchObject({ problems: [], advice: [{ file: lesson, line, column: 2 }], ok: true })
})
