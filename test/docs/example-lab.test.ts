import { describe, expect, it } from 'vitest'
import { folderWith } from '../support/folder.ts'
import { quorate } from '../support/program.ts'
import { read } from './pages.ts'

/** The files of the example. The first line of a block names its file, except for the lesson. */
const filesOf = (page: string, language: string): Record<string, string> => {
  const text = read(page)
  const named = [...text.matchAll(/^```(?:yaml|bash|markdown)\n((?:#|<!--) (\S+)(?: -->)?\n.*?)^```$/gms)].map(
    ([, content, name]) => [name, content]
  )
  const lesson = /^````markdown\n(.*?)^````$/ms.exec(text)?.[1]
  return { ...Object.fromEntries(named), [`01-web/lesson.${language}.md`]: lesson }
}

describe('the example of writing a lab', () => {
  it.each([
    ['docs/writing-a-lab.md', 'en'],
    ['docs/writing-a-lab.zh-CN.md', 'zh-CN']
  ])('in %s is a valid course', async (page, language) => {
    const { code, stdout, stderr } = await quorate(['lint', folderWith(filesOf(page, language))])
    expect(code, stdout + stderr).toBe(0)
  })
})
