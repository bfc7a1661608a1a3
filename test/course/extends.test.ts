import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { lintCourse } from '../../src/checks/judge/lint.ts'
import { loadDrills } from '../../src/course/drills/read.ts'
import { copyCourse } from '../../src/course/load/copy.ts'
import { loadCourse } from '../../src/course/load/loader.ts'
import { getLabRecordingsFolder, listRecordingNames } from '../../src/course/recordings.ts'
import { folderWith } from '../support/folder.ts'
import { quorate } from '../support/program.ts'

const extending = (rest: string) =>
  folderWith({
    'course.yaml': `extends: built-in\nid: spring\ntitle: HA in spring\n${rest}\n`,
    'roster.csv': 'private'
  })

describe('a course that extends the built-in one', () => {
  it('has the chosen labs and drills, also in a copy, which takes no other file of its folder', async () => {
    const [folder, copy] = [
      extending('labs: [rabbitmq, concepts]\ndrills: [stuck-messages]'),
      join(folderWith({}), 'copy')
    ]
    expect(await lintCourse(folder)).toEqual([])
    await copyCourse(folder, copy)
    expect(readdirSync(copy)).toEqual([
      '01-concepts',
      '06-rabbitmq',
      'course.yaml',
      'diagnoses',
      'drills',
      'experiments',
      'glossary.en.md',
      'glossary.zh-CN.md',
      'production.en.md',
      'production.zh-CN.md',
      'recordings'
    ])
    for (const course of [await loadCourse(folder), await loadCourse(copy)]) {
      expect([...course.labs, ...(await loadDrills(course)).all].map(({ id }) => id)).toEqual([
        'rabbitmq',
        'concepts',
        'stuck-messages'
      ])
      expect(course.file.variables).toHaveProperty('messagePassword')
      expect(await listRecordingNames(getLabRecordingsFolder(course, 13, 'rabbitmq'))).toContain('solved')
    }
  })

  it.each([
    ['labs: [memcahced]', { code: 'unknown', nearest: 'memcached' }],
    ['labs: [galera, haproxy]', { code: 'needs-unlisted', id: 'haproxy', needs: ['pacemaker'] }],
    ['labs: [concepts]\ndrills: [stuck-messages]', { code: 'needs-unlisted', needs: ['rabbitmq'] }]
  ])('with %j is told what is wrong, in its own file', async (rest, problem) => {
    const folder = extending(rest)
    expect(await lintCourse(folder)).toMatchObject([{ ...problem, place: { file: join(folder, 'course.yaml') } }])
  })

  it('can add a lab of its own', async () => {
    const folder = extending('labs: [concepts]')
    expect(await quorate(['lint', folder, '--new', 'cache'])).toMatchObject({ code: 0 })
    expect(await lintCourse(folder)).toEqual([])
    expect((await loadCourse(folder)).labs.map(({ id }) => id)).toEqual(['concepts', 'cache'])
  })

  it('is remembered and named, and changed points are told until they are accepted', async () => {
    const [folder, QUORATE_HOME] = [extending('labs: [concepts]'), folderWith({})]
    const run = (...args: string[]) => quorate(args, { QUORATE_HOME })
    await run('course', 'use', join(folder, 'course.yaml'))
    // As an earlier release would have noted them.
    const choice = join(QUORATE_HOME, 'course.json')
    writeFileSync(choice, readFileSync(choice, 'utf8').replace(': 23', ': 20'))
    for (const command of ['labs', 'course']) {
      const { stdout, stderr } = await run(command)
      expect([stdout, stderr]).toEqual([
        expect.stringContaining(`HA in spring (${folder})`),
        expect.stringContaining('concepts from 20 to 23')
      ])
    }
    await run('course', 'use', folder)
    expect((await run('labs')).stderr).toBe('')
    await run('course', 'use', 'built-in')
    expect((await run('labs')).stdout).toContain('(built-in course)')
  })
})
