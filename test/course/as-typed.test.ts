import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import iconv from 'iconv-lite'
import { describe, expect, it } from 'vitest'
import * as z from 'zod'
import { isTimeZone } from '../../src/course/grading/moment.ts'
import { readInLanguage } from '../../src/course/lesson/lesson.ts'
import { computeCourseDigest, loadCourse } from '../../src/course/load/loader.ts'
import { readSources } from '../../src/course/load/sources.ts'
import { parseYaml, readYaml } from '../../src/course/load/yaml.ts'
import { folderWith } from '../support/folder.ts'
import { quorate } from '../support/program.ts'

const title = '高可用集群，春季学期'
const courseText = `extends: built-in\nid: spring\ntitle: ${title}\nlabs: [concepts]\n`

/** The path of a new file with these bytes. */
const fileWith = (name: string, content: Buffer): string => {
  const file = join(folderWith({}), name)
  writeFileSync(file, content)
  return file
}

describe('a course', () => {
  it.each(['gbk', 'utf-16'])('in %s is the same as in UTF-8', async (encoding) => {
    const folder = join(fileWith('course.yaml', iconv.encode(courseText, encoding)), '..')
    expect((await loadCourse(folder)).file).toEqual((await loadCourse(folderWith({ 'course.yaml': courseText }))).file)
  })

  it('in GBK passes the lint of the built program, which names the encoding', async () => {
    const folder = join(fileWith('course.yaml', iconv.encode(courseText, 'gbk')), '..')
    const { code, stderr } = await quorate(['lint', folder], { QUORATE_HOME: folderWith({}) })
    expect([code, stderr]).toEqual([0, expect.stringMatching(/read as gb18030, for\s+example\s+«高可用集群/)])
  })

  it('may have a lesson in Windows-1252', async () => {
    const lesson = '# Prüfung für José\n'
    const file = fileWith('lesson.en.md', iconv.encode(lesson, 'cp1252'))
    expect(await readInLanguage(() => file, 'en')).toBe(lesson)
  })

  it('may have a list after a byte order mark', async () => {
    const { diagnoses } = await readSources(folderWith({ 'diagnoses/etcd.yaml': '\ufeff- code: a\n  look: b\n' }))
    expect(diagnoses.map(parseYaml)).toEqual([{ ok: true, value: [{ code: 'a', look: 'b' }] }])
  })

  it('with byte order marks has the digest that version 0.10.0 gave it', async () => {
    const names = ['course', '01-a/lab', '01-a/quiz', 'diagnoses/a', 'experiments/faults'].map((name) => `${name}.yaml`)
    const files = [...names, '01-a/scripts/a.sh', 'experiments/scripts/b.sh'].map((name) => [
      name,
      `\ufeff# ${name} 王\r\n`
    ])
    expect(await computeCourseDigest(folderWith(Object.fromEntries(files)))).toBe(
      '210c39aef6d609017620bf08ec733ee01698f66d2cab8737bd8721f1c78653b2'
    )
  })

  it.each(['{ memcached: 1,5 }', '{ galera: 2, memcached: 1,5, ntp: 1 }'])(
    'with %s is told about the comma',
    (text) => {
      expect(readYaml({ file: 'course.yaml', text }, z.record(z.string(), z.number()))).toMatchObject({
        problems: [{ code: 'decimal-comma', number: '1,5' }]
      })
    }
  )
})

describe('a time zone', () => {
  it('is refused if its name has several meanings', () => {
    expect(['CST', 'cst', 'IST', 'BST', 'EST', 'CET', 'GMT', 'UTC+8', 'Etc/GMT+8'].filter(isTimeZone)).toEqual([])
  })

  it('is accepted by its region and city, as UTC, or as an offset', () => {
    const names = [...Intl.supportedValuesOf('timeZone'), 'Asia/Kolkata', 'UTC', 'Etc/UTC', '+08:00']
    expect(names.filter((name) => !isTimeZone(name))).toEqual([])
  })

  it('of a machine is advised in a form that a course may have', async () => {
    const folder = folderWith({ 'course.yaml': `${courseText}grading: { opens: { concepts: 2027-03-01 } }\n` })
    const { stdout } = await quorate(['lint', folder], { QUORATE_HOME: folderWith({}), TZ: 'Etc/GMT-8' })
    expect(stdout).toMatch(/timeZone:\s+\+08:00/)
  })
})
