import { describe, expect, it } from 'vitest'
import { isExperiment } from '../../src/course/course.ts'
import { alwaysOpen } from '../../src/course/grading/open-book.ts'
import { listGradedParts } from '../../src/course/grading/parts.ts'
import { loadCourse } from '../../src/course/load/loader.ts'
import { parseCourse } from '../../src/course/load/parse.ts'
import { readSources } from '../../src/course/load/sources.ts'
import { courseWith, linkLabs } from './with-grading.ts'

const sources = await readSources('test/fixtures/courses/experiments')

const parseWith = (course: string, editLab: (text: string) => string = String) =>
  parseCourse({
    ...sources,
    course: sources.course && { ...sources.course, text: `${sources.course.text}\n${course}\n` },
    labs: sources.labs.map((lab) => ({ ...lab, text: editLab(lab.text) }))
  })

const load = (...edits: Parameters<typeof parseWith>) => {
  const parsed = parseWith(...edits)
  expect(parsed.problems).toEqual([])
  return parsed.course
}

describe('a course in an old form', () => {
  it('has an experiment for each check with tier: behaviour', () => {
    expect(sources.labs[0]?.text).toContain('tier: behaviour')
    expect(load('')?.labs[0]?.checks.some(isExperiment)).toBe(true)
    expect(load('')).toEqual(load('', (text) => text.replaceAll('tier: behaviour', 'tier: experiment')))
  })

  it('has the resources that it names under room', () => {
    const course = load('', (text) => `${text}\nroom: { memory: 200, disk: 500 }\n`)
    expect(course?.labs[0]?.resources).toEqual({ memory: 200, disk: 500 })
  })

  it.each([
    'exam: { labs: [heals], minutes: 60 }',
    'exams: [{ id: exam, openBook: true, labs: [heals], minutes: 60 }]'
  ])('has an ordinary exam, which is always open and the only part that counts, for %s', (old) => {
    const course = load(`grading: { ${old} }`)!
    expect(course.file.grading?.exams).toEqual([
      { id: 'exam', labs: ['heals'], minutes: 60, taught: false, ...alwaysOpen }
    ])
    expect(listGradedParts(course)).toMatchObject([{ id: 'exam', points: course.labs[0]?.points }])
  })

  it('has the labs between the labs of an open-book exam in that exam, without points', async () => {
    const grading = '{ exams: [{ id: galera, openBook: true, labs: [galera], drills: [api-trouble], minutes: 60 }] }'
    const course = await loadCourse(courseWith(grading, linkLabs))
    expect(course.file.grading?.exams?.[0]?.labs).toEqual(['galera', 'haproxy'])
    expect(listGradedParts(course)).toMatchObject([{ id: 'galera-exam', points: 41 + 10 }])
  })

  it('loses its price of help, and `openBook: false`', () => {
    const exam = 'id: final, labs: [heals], minutes: 60, opens: 2027-03-01, closes: 2027-03-02'
    expect(
      load(`grading: { challenges: { points: {}, helpCost: 25 }, exams: [{ ${exam}, openBook: false }] }`)
    ).toEqual(load(`grading: { challenges: { points: {} }, exams: [{ ${exam} }] }`))
  })
})
