import { cpSync, readdirSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { lintCourse } from '../../src/checks/judge/lint.ts'
import { stampFolders } from '../../src/cli/vm/package.ts'
import { readLessonText } from '../../src/course/lesson/lesson.ts'
import { copyCourse } from '../../src/course/load/copy.ts'
import { computeCourseDigest, loadCourse } from '../../src/course/load/loader.ts'
import { parseYaml } from '../../src/course/load/yaml.ts'
import { en } from '../../src/i18n/en/index.ts'
import { folderWith } from '../support/folder.ts'

const makeCourse = (): string => {
  const folder = folderWith({ 'diagnoses/own.yaml': '[]' })
  cpSync('test/fixtures/courses/edited', folder, { recursive: true })
  return folder
}

const listAll = (folder: string): readonly string[] => readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()

describe('a course', () => {
  it('is the same with the files that systems and editors leave behind', async () => {
    const folder = makeCourse()
    const examine = async () => {
      const copy = join(folderWith({}), 'copy')
      await copyCourse(folder, copy)
      const stamp = stampFolders(folder)
      return [
        await loadCourse(folder),
        await lintCourse(folder),
        await computeCourseDigest(folder),
        stamp,
        listAll(copy)
      ]
    }
    const before = await examine()
    const names = [
      '._own.yaml',
      '.DS_Store',
      'Thumbs.db',
      'Desktop.ini',
      'lab.yaml~',
      '#a.yaml#',
      'a.md:Zone.Identifier'
    ]
    const inner = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isDirectory())
    for (const place of [folder, ...inner.map(({ parentPath, name }) => join(parentPath, name))])
      for (const name of names) writeFileSync(join(place, name), '\0\x05\x16\x07')
    expect(await examine()).toEqual(before)
  })

  it('is copied once if a link leads back to its folder', async () => {
    const [folder, copy] = [makeCourse(), join(folderWith({}), 'copy')]
    const before = listAll(folder)
    symlinkSync('.', join(folder, 'loop'))
    symlinkSync('itself', join(folder, 'itself'))
    await copyCourse(folder, copy)
    expect(listAll(copy)).toEqual(before)
  })

  it.each(['course.yaml', '01-locks/lesson.en.md'])('with a huge %s is refused by that name', async (name) => {
    const folder = makeCourse()
    writeFileSync(join(folder, name), '')
    truncateSync(join(folder, name), 600e6)
    expect(await lintCourse(folder)).toEqual([{ code: 'too-large', mebibytes: 2, place: { file: join(folder, name) } }])
    await expect(copyCourse(folder, join(folderWith({}), 'copy'))).rejects.toMatchObject({ code: 'file-too-large' })
  })

  it('whose only file is an endless device is refused with that cause', async () => {
    const folder = folderWith({})
    symlinkSync('/dev/zero', join(folder, 'course.yaml'))
    expect((await loadCourse(folder).catch((error) => error.render(en))).message).toContain('a pipe or a device')
  })

  it('has no escape sequence in its values and lessons, but keeps what a check may expect', async () => {
    const text = String.raw`{ title: "\e[31mA\e]0;x\a\x9b2JB\b", expected: ["a\r\n\t\0\u200b"] }`
    expect(parseYaml({ file: 'a.yaml', text })).toEqual({
      ok: true,
      value: { title: 'AB', expected: ['a\r\n\t\0\u200b'] }
    })
    const folder = makeCourse()
    writeFileSync(join(folder, '01-locks/lesson.en.md'), '# \x1b[2JLocks\n')
    const { labs } = await loadCourse(folder)
    expect(await Promise.all(labs.slice(0, 1).map((lab) => readLessonText(lab, 'en')))).toEqual(['# Locks\n'])
  })

  it('has a repeated key reported at its line, also among very many keys', () => {
    const text = `${Array.from({ length: 20_000 }, (_, index) => `k${index}: 1\n`).join('')}k0: 2`
    expect(parseYaml({ file: 'a.yaml', text })).toMatchObject({ problems: [{ code: 'yaml', place: { line: 20_001 } }] })
  })
})
