import { describe, expect, it } from 'vitest'
import { isExperiment } from '../../src/course/course.ts'
import { parseCourse, parseWholeCourse } from '../../src/course/load/parse.ts'
import { readSources } from '../../src/course/load/sources.ts'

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
  return parseWholeCourse(parsed)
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

  it('has an open-book exam for grading.exam', () => {
    expect(load('grading: { exam: { labs: [heals], minutes: 60 } }')).toEqual(
      load('grading: { exams: [{ id: exam, openBook: true, labs: [heals], minutes: 60 }] }')
    )
  })

  it('cannot have grading.exam beside a scheduled exam', () => {
    const scheduled = '{ id: final, labs: [heals], minutes: 60, opens: 2027-03-01, closes: 2027-03-02 }'
    expect(
      parseWith(`grading: { exam: { labs: [heals], minutes: 60 }, exams: [${scheduled}] }`).problems
    ).toMatchObject([{ expected: { form: 'one-kind-of-exam' } }])
  })
})
