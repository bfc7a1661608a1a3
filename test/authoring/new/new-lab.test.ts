import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { createLab } from '../../../src/authoring/new/new-lab.ts'
import { lintCourse } from '../../../src/checks/judge/lint.ts'
import { loadCourse } from '../../../src/course/load/loader.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { zhCN } from '../../../src/i18n/zh-CN/index.ts'
import { folderWith } from '../../support/folder.ts'

const catalogues = { all: { en, 'zh-CN': zhCN }, own: en }

const small = (): string => {
  const folder = folderWith({})
  cpSync('test/fixtures/courses/small', folder, { recursive: true })
  return folder
}

const filesOf = (folder: string): readonly string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' }).toSorted()

describe('a new lab', () => {
  it('begins a course where there is none, and nothing is wrong with it', async () => {
    const folder = join(folderWith({}), 'My HA course')
    const { created, changed } = await createLab(folder, 'valkey', catalogues)
    expect(await lintCourse(folder)).toEqual([])
    const { file, labs } = await loadCourse(folder)
    expect(file).toMatchObject({ id: 'my-ha-course', labs: ['valkey'] })
    expect(labs[0]).toMatchObject({ id: 'valkey', folder: join(folder, '01-valkey') })
    expect(changed).toEqual([])
    expect(created).toContain(join(folder, '.schema', 'lab.json'))
  })

  it('comes last in a course that there is, and nothing is wrong with either', async () => {
    const folder = small()
    const { created, changed } = await createLab(folder, 'third', catalogues)
    expect(await lintCourse(folder)).toEqual([])
    expect((await loadCourse(folder)).file.labs).toEqual(['first', 'second', 'third'])
    expect(created).toContain(join(folder, '03-third', 'lab.yaml'))
    expect(changed).toEqual([join(folder, 'course.yaml'), join(folder, 'commands.yaml')])
  })

  it('may be in the list of the course already', async () => {
    const folder = small()
    const file = join(folder, 'course.yaml')
    writeFileSync(file, readFileSync(file, 'utf8').replace('second]', 'third, second]'))
    await createLab(folder, 'third', catalogues)
    expect(await lintCourse(folder)).toEqual([])
    expect((await loadCourse(folder)).file.labs).toEqual(['first', 'third', 'second'])
  })

  it('names the JSON Schema of each file, where that is', async () => {
    const folder = folderWith({})
    const { created } = await createLab(folder, 'valkey', catalogues)
    const yaml = created.filter((file) => file.endsWith('.yaml'))
    expect(yaml).toHaveLength(4)
    for (const file of yaml) {
      const path = /^# yaml-language-server: \$schema=(.*)\n/.exec(readFileSync(file, 'utf8'))?.[1] ?? ''
      expect(created).toContain(join(file, '..', path))
    }
  })

  const head = 'id: small\ntitle: { en: Small, zh-CN: 小 }\n'
  it.each([
    ['labs:\n  - first # base\n  - second # then\n\n# End\n', 'new', 'second # then\n  - new\n\n# End\n'],
    ['labs:\n- first\n- second', 'new', '- second\n- new'],
    ['labs: [ first, second ] # two\nvariables: {}\n', 'new', 'second, new ] # two\nvariables: {}\n'],
    ['labs: [\n  first,\n  second,\n]\n', 'new', 'second, new,\n]\n'],
    ['labs:\r\n  - first\r\n  - second\r\nvariables: {}\r\n', 'new', 'second\n  - new\r\nvariables: {}\r\n'],
    // To YAML this word is no text.
    ['labs: [first, second]\n', 'null', 'second, "null"]\n']
  ])('leaves the rest of course.yaml as it is written: %j', async (labs, id, expected) => {
    const folder = small()
    writeFileSync(join(folder, 'course.yaml'), head + labs)
    await createLab(folder, id, catalogues)
    const text = readFileSync(join(folder, 'course.yaml'), 'utf8')
    expect(text.startsWith(head)).toBe(true)
    expect(text.endsWith(expected), text).toBe(true)
  })

  it.each([
    ['second', 'lab-exists'],
    ['Third lab', 'lab-id-wrong'],
    ['../third', 'lab-id-wrong']
  ])('is refused as %j, and nothing is changed', async (id, code) => {
    const folder = small()
    const before = filesOf(folder)
    await expect(createLab(folder, id, catalogues)).rejects.toMatchObject({ kind: 'call', code })
    expect(filesOf(folder)).toEqual(before)
  })

  it('is refused where the course cannot be read', async () => {
    const folder = small()
    writeFileSync(join(folder, 'course.yaml'), 'labs: [')
    await expect(createLab(folder, 'third', catalogues)).rejects.toMatchObject({ kind: 'call', code: 'course-broken' })
  })

  it('overwrites no file, and leaves nothing of itself where one is in the way', async () => {
    const folder = folderWith({ 'diagnoses/memcached.yaml': '[]\n', 'diagnoses/valkey.yaml': '[]\n' })
    const before = filesOf(folder)
    await expect(createLab(folder, 'valkey', catalogues)).rejects.toMatchObject({ kind: 'call', code: 'file-exists' })
    expect(filesOf(folder)).toEqual(before)
    expect(readFileSync(join(folder, 'diagnoses', 'valkey.yaml'), 'utf8')).toBe('[]\n')
  })
})
