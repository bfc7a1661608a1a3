import { existsSync, readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { compareCourses, findKeptCourse, keepCourse } from '../../src/class/course.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { examOf } from '../course/with-grading.ts'
import { folderWith } from '../support/folder.ts'
import { loadSharedCourse } from '../support/shared-course.ts'

describe('the course of a class', () => {
  it('is a copy that outlasts its folder, and is replaced as a whole', async () => {
    const home = locateHome({ QUORATE_HOME: folderWith({ 'class/class.json': '{}' }) })
    expect(findKeptCourse(home)).toBeUndefined()
    await keepCourse(home, { folder: folderWith({ 'old/lab.yaml': '' }) })
    const source = folderWith({ 'new/lab.yaml': '', '.git/HEAD': '' })
    await keepCourse(home, { folder: source })
    rmSync(join(source, 'new'), { recursive: true })
    const kept = findKeptCourse(home) ?? ''
    expect([readdirSync(kept), existsSync(join(kept, 'new/lab.yaml'))]).toEqual([['new'], true])
  })

  it('has the recordings of right setups, which checks read, and no others', async () => {
    const home = locateHome({ QUORATE_HOME: folderWith({ 'class/class.json': '{}' }) })
    const names = ['solved', 'route.pcs', 'start', 'mistake.stopped'].map((name) => `debian-13/ntp/${name}.json.br`)
    const files = [...names, 'drills/one/cause.json.br'].map((name) => [`recordings/${name}`, ''])
    await keepCourse(home, { folder: folderWith(Object.fromEntries(files)) })
    const kept = readdirSync(findKeptCourse(home) ?? '', { recursive: true, withFileTypes: true })
    expect(kept.flatMap((one) => (one.isFile() ? one.name : [])).sort()).toEqual([
      'route.pcs.json.br',
      'solved.json.br'
    ])
  })

  it('names the exams that change, and needs no consent only for new ones', async () => {
    const course = await loadSharedCourse('labs')
    const exam = { id: 'midterm', labs: ['ntp'], opens: 'a', closes: 'b', minutes: 60, taught: true }
    const having = (...exams: (typeof exam)[]) => ({
      ...course,
      file: { ...course.file, grading: { hintCost: 0, exams } }
    })
    const changes = [having(exam, { ...exam, id: 'final' }), having({ ...exam, minutes: 5 }), having()].map((next) =>
      compareCourses(having(exam), next)
    )
    expect(changes.map((change) => change?.exams)).toEqual([
      [{ id: 'final', is: 'new' }],
      [{ id: 'midterm', is: 'changed' }],
      [{ id: 'midterm', is: 'removed' }]
    ])
  })

  it('is compared with the next one by what learners would notice', async () => {
    const course = await loadSharedCourse('labs')
    expect(compareCourses(course, course)).toBeUndefined()
    const next = {
      ...course,
      file: {
        ...course.file,
        grading: { hintCost: 0, exams: [examOf({ id: 'exam', labs: ['ntp'] })] }
      },
      labs: course.labs
        .filter(({ id }) => id !== 'galera')
        .map((lab) => (lab.id === 'ntp' ? { ...lab, points: 1 } : lab))
    }
    expect(compareCourses(course, next)).toEqual({
      added: [],
      removed: ['galera'],
      reweighted: ['ntp'],
      exams: [{ id: 'exam', is: 'new' }],
      hasOtherRules: false
    })
  })
})
