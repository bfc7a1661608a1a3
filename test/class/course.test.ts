import { existsSync, readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { changeOf, keepCourse, keptCourse } from '../../src/class/course.ts'
import { loadCourse } from '../../src/course/loader.ts'
import { homeOf } from '../../src/lab/store/home.ts'
import { folderWith } from '../dev/folder.ts'

describe('the course of a class', () => {
  it('is a copy that outlasts its folder, and is replaced as a whole', async () => {
    const home = homeOf({ QUORATE_HOME: folderWith({ 'class/class.json': '{}' }) })
    expect(keptCourse(home)).toBeUndefined()
    await keepCourse(home, folderWith({ 'old/lab.yaml': '' }))
    const source = folderWith({ 'new/lab.yaml': '', '.git/HEAD': '' })
    await keepCourse(home, source)
    rmSync(join(source, 'new'), { recursive: true })
    const kept = keptCourse(home) ?? ''
    expect([readdirSync(kept), existsSync(join(kept, 'new/lab.yaml'))]).toEqual([['new'], true])
  })

  it('is compared with the next one by what learners would notice', async () => {
    const course = await loadCourse('labs')
    expect(changeOf(course, course)).toBeUndefined()
    const next = {
      ...course,
      file: { ...course.file, grading: { hintCost: 0, exam: { labs: ['ntp'], minutes: 60 } } },
      labs: course.labs
        .filter(({ id }) => id !== 'galera')
        .map((lab) => (lab.id === 'ntp' ? { ...lab, points: 1 } : lab))
    }
    expect(changeOf(course, next)).toEqual({
      added: [],
      removed: ['galera'],
      reweighted: ['ntp'],
      exam: 'begins',
      hasOtherRules: false
    })
  })
})
