import { describe, expect, it } from 'vitest'
import { lintContent } from '../../src/course/lint/lint.ts'
import { parseCourse } from '../../src/course/load/parse.ts'
import { prepareProblemsForDisplay } from '../../src/course/load/problem.ts'
import { readSources } from '../../src/course/load/sources.ts'
import { en } from '../../src/i18n/en/index.ts'

/** The small course with rules for grading. */
const withGrading = async (grading: string) => {
  const sources = await readSources('test/fixtures/courses/small')
  const course = sources.course && { ...sources.course, text: `${sources.course.text}\ngrading: ${grading}\n` }
  return parseCourse({ ...sources, course })
}

const problemsOf = async (grading: string): Promise<readonly string[]> => {
  const parsed = await withGrading(grading)
  const problems = parsed.problems.length > 0 ? parsed.problems : await lintContent(parsed)
  return prepareProblemsForDisplay(problems)
    .map((problem) => en.course.problem(problem))
    .filter((text) => text.includes('course.yaml'))
}

describe('the rules for grading of a course', () => {
  it('are read with what they leave out', async () => {
    const course = (await withGrading('{ late: { due: 2026-03-01T23:59:00+01:00, perDay: 10 } }')).course
    expect(course?.file.grading).toEqual({
      hintCost: 0,
      late: { due: '2026-03-01T23:59:00+01:00', labs: {}, perDay: 10, most: 100 }
    })
  })

  it.each([
    ['{ exams: [{ id: exam, openBook: yes, labs: [first], minutes: 60 }] }', 'openBook'],
    ['{ hintCost: 200 }', 'at most 100'],
    ['{ late: { due: tomorrow, perDay: 10 } }', 'with the year first'],
    ['{ late: { due: 2026-02-30, perDay: 10 } }', 'with the year first'],
    ['{ exams: [{ id: exam, openBook: true, labs: [frist], minutes: 60 }] }', 'Did you mean «first»?'],
    [
      '{ late: { due: 2026-03-01T23:59:00Z, perDay: 1, labs: { secnd: 2026-03-01T23:59:00Z } } }',
      'Did you mean «second»?'
    ],
    ['{ exams: [{ id: exam, openBook: true, minutes: 60 }] }', 'labs']
  ])('%s has a problem that is told with its place', async (grading, told) => {
    expect((await problemsOf(grading)).join('\n')).toContain(told)
  })
})
